/** The appends and reads, the damage that they leave, and what each process waits for. */
import { say } from '#say';
import { shareOf } from '../../common/request-words.ts';
import type { Measure, ProcessId, RunSoFar, Wait, Work, World } from '../../toolkit.ts';
import { harmMeasure, inReach, isCut, listOf, operationJobs, stateIn, statesIn } from '../../toolkit.ts';
import { idOf, quoted } from '../algorithm/chunk.ts';
import { chunkserver } from '../algorithm/chunkserver.ts';
import { chainOf, client } from '../algorithm/client.ts';
import { absent, available, confirmed, isCurrent, type Master, master } from '../algorithm/master.ts';
import type { Locations } from '../algorithm/messages.ts';
import { missedBy, staleReads } from './history.ts';
import { survey } from './outcome.ts';

export function work(_: World, run: RunSoFar): readonly Work[] {
  const jobs = operationJobs(run);
  return ['append', 'read'].map((id) => ({
    id,
    jobs: jobs.filter(({ input }) => input.op.includes(id)),
    tell: ({ done, planned }) => {
      if (done === planned) return say`${shareOf(done, planned, id)} succeeded.`;
      return done === 0 ? say`No ${id} succeeded.` : say`${shareOf(planned - done, planned, id)} did not succeed.`;
    },
    wait: `The wait for one ${id}`,
  }));
}

export function measures(world: World, { trace }: RunSoFar): readonly Measure[] {
  const { current, successes, lost, duplicates, holes } = survey(world, trace);
  return [
    harmMeasure('lost-records', 'The number of lost records', new Set(lost.map(({ record }) => idOf(record))).size),
    harmMeasure('stale-reads', 'The number of stale reads', staleReads(trace).length),
    harmMeasure('duplicates', 'The number of duplicates', duplicates),
    harmMeasure('holes', 'The number of holes', holes),
    harmMeasure(
      'stale-replicas',
      'The number of stale replicas that look current',
      current.filter(({ chunk }) => missedBy(chunk, successes)).length,
    ),
  ];
}

export function waitsFor(who: ProcessId, world: World): Wait | undefined {
  const [control] = statesIn(master, world);
  if (who === control?.id) return waitOfMaster(control);
  const open = stateIn(chunkserver, world, who)?.pending[0];
  if (open) {
    const { missing, mutation } = open;
    if (missing.length === 0) return { text: say`${who} has every confirmation, but reports no success.` };
    return { text: say`${who} waits for ${listOf(missing)} to confirm ${quoted(mutation.record)}.`, needs: missing };
  }
  const state = stateIn(client, world, who);
  if (!state?.current || !control) return undefined;
  const { awaited, record, cache } = state;
  const blocked = record && cache && state.attempt > 1 && cutOnRoute(who, cache, control, world);
  if (blocked) return blocked;
  if (awaited.includes(control.id)) {
    const isHeard = inReach(world, who, awaited).length > 0 && (record !== null || available(control).length === 0);
    const wait = isHeard && waitOfMaster(control);
    return wait
      ? { ...wait, via: control.id }
      : { text: say`${who} waits for the list of replicas from ${control.id}.`, needs: awaited };
  }
  const what = record ? say`confirm ${quoted(record)}` : say`answer a read`;
  return { text: say`${who} waits for ${listOf(awaited)} to ${what}.`, needs: awaited };
}

/** A cut that the master cannot see stops every attempt, whichever step the client is at. */
function cutOnRoute(who: ProcessId, locations: Locations, control: Master, world: World): Wait | undefined {
  const { primary, replicas } = locations;
  if (primary === null || replicas.some((id) => !available(control).includes(id))) return undefined;
  const links = chainOf(locations).flatMap((id, index, chain): (readonly [ProcessId, ProcessId])[] => [
    [chain[index - 1] ?? who, id],
    [id, who],
    [who, primary],
    [primary, id],
    [id, primary],
  ]);
  const [from, to] = links.find(([one, other]) => one !== other && isCut(world, one, other)) ?? [];
  return from && to
    ? { text: say`An append needs the link from ${from} to ${to}.`, needs: [to], via: from }
    : undefined;
}

function waitOfMaster(state: Master): Wait | undefined {
  const { id, invited, lease, leasedUntil } = state;
  if (available(state).length === 0)
    return {
      text: say`${id} hears from no current replica.`,
      needs: state.servers,
      assumes: [isCurrent],
      plain: say`${id} lists no replica.`,
    };
  const needs = invited.filter((server) => !confirmed(state).includes(server));
  if (needs.length > 0)
    return { text: say`${id} waits for ${listOf(needs)} to confirm version ${state.proposed}.`, needs };
  if (lease === null)
    return leasedUntil === null
      ? undefined
      : { text: say`${id} has restarted, and waits for any earlier lease to expire.` };
  return absent(state).length > 0
    ? { text: say`${id} waits for the lease of ${lease.primary} to expire.`, needs: absent(state) }
    : undefined;
}
