/** How a run ends for writers and readers, and what each process waits for. */
import { count, joined, listOf } from '../../../core/base/words.ts';
import {
  type EndedRun,
  inReach,
  isCut,
  type Measure,
  type OutcomeTelling,
  operationJobs,
  type ProcessId,
  type RunSoFar,
  stateIn,
  statesIn,
  type Trace,
  type Wait,
  type Work,
  type World,
} from '../../../core/sim/define.ts';
import { wipedAt } from '../../common/past-events.ts';
import { damageCount, shareOf } from '../../common/request-words.ts';
import { isUp } from '../../common/store-work.ts';
import { countMeasure } from '../../common/upkeep.ts';
import { holds, idOf, quoted, sift, slotsOf } from '../algorithm/chunk.ts';
import { chunkserver } from '../algorithm/chunkserver.ts';
import { chainOf, client } from '../algorithm/client.ts';
import { absent, available, confirmed, type Master, master } from '../algorithm/master.ts';
import { type Locations, stepsIn } from '../algorithm/messages.ts';
import { isMaster } from '../algorithm/options.ts';
import { missedBy, staleReads } from './history.ts';

export function work(_: World, run: RunSoFar): readonly Work[] {
  const jobs = operationJobs(run);
  return ['append', 'read'].map((id) => ({
    id,
    jobs: jobs.filter(({ input }) => input.op.includes(id)),
    tell: ({ done, planned }) => {
      if (done === planned) return `${shareOf(done, planned, id)} succeeded.`;
      return done === 0 ? `No ${id} succeeded.` : `${shareOf(planned - done, planned, id)} did not succeed.`;
    },
    wait: `The wait for one ${id}`,
  }));
}

/** The state of the chunk on the replicas that have the master's version. */
function survey(world: World, trace: Trace) {
  const version = statesIn(master, world)[0]?.version ?? 0;
  const servers = statesIn(chunkserver, world);
  const current = servers.filter((one) => one.version >= version);
  const successes = stepsIn('acknowledge', trace).map(({ detail }) => detail);
  const sifted = current.map(({ chunk }) => sift(slotsOf(chunk, 0)));
  return {
    current,
    successes,
    outdated: servers.filter((one) => one.version < version).map(({ id }) => id),
    lost: successes.filter((one) => !current.some(({ chunk }) => holds(chunk, one))),
    duplicates: Math.max(0, ...sifted.map((one) => one.duplicates)),
    holes: Math.max(0, ...sifted.map((one) => one.holes)),
  };
}

export function outcome(world: World, run: EndedRun): OutcomeTelling | undefined {
  const { trace, verdicts } = run;
  const { current, successes, outdated, lost, duplicates, holes } = survey(world, trace);
  const wiped = run.scenario.processes.filter((id) => wipedAt(run, id) >= 0);
  const disks = wiped.length > 0 && `${listOf(wiped)} lost ${wiped.length > 1 ? 'their disks' : 'its disk'}.`;
  const lostLog =
    run.scenario.flaws.length === 0 && wiped.some(isMaster) && 'The master lost the version number with its disk.';
  const isSound = run.scenario.flaws.length === 0 && !wiped.some(isMaster);
  if (lost[0])
    return harm(
      'A record is lost',
      `The append of ${quoted(lost[0].record)} succeeded, but no current replica has it at offset ${lost[0].offset}.`,
      disks,
    );
  if (verdicts.some(({ holds }) => holds === false)) return undefined;
  const [stale] = staleReads(trace);
  if (stale)
    return harm(
      'A stale read',
      `A read by ${stale.read.process} missed ${quoted(stale.missed.record)}.`,
      isSound ? 'GFS allows that while a client’s cached list has a stale replica.' : lostLog,
    );
  for (const { id, chunk } of current) {
    const missed = missedBy(chunk, successes);
    if (missed)
      return harm(
        'A record is missing',
        `${id} lacks ${quoted(missed.record)}, and the master cannot tell that it is stale.`,
        lostLog,
      );
  }
  const safe = successes.length > 0 ? 'Every successful append is on all current replicas.' : undefined;
  // The lab tells of undone work only if this reports no harm.
  if (operationJobs(run).some(({ status }) => status !== 'done'))
    return { result: 'open', text: 'Not every operation has succeeded.', safe };
  if (successes.length === 0) return { result: 'open', text: 'No record was appended.' };
  const leftovers = [
    ...(duplicates > 0 ? [count(duplicates, 'duplicate')] : []),
    ...(holes > 0 ? [count(holes, 'hole')] : []),
  ];
  if (leftovers.length > 0)
    return harm(
      'At least once',
      `A reader may find up to ${listOf(leftovers)}.`,
      'GFS allows that: it promises only that each successful append is on all current replicas, at one offset.',
    );
  const settled = `Every record is on ${count(current.length, 'replica')}${current.length > 1 ? ', at the same offset' : ''}.`;
  return {
    result: 'fine',
    title: 'Every record is stored',
    text: joined([
      settled,
      outdated.length > 0 ? `There is no current copy on ${listOf(outdated)}.` : 'There is no duplicate and no hole.',
    ]),
    phrases: { settled },
    safe,
  };
}

function harm(title: string, fault: string, reason: string | false = false): OutcomeTelling {
  return { result: 'harm', title, text: joined([fault, reason]), phrases: { fault } };
}

export function measures(world: World, { trace }: RunSoFar): readonly Measure[] {
  const { current, successes, lost, duplicates, holes } = survey(world, trace);
  const partial = stepsIn('fail', trace).filter(
    ({ detail }) => new Set(current.map(({ chunk }) => holds(chunk, detail))).size > 1,
  );
  const running = statesIn(master, world).filter(({ id }) => isUp(world, id));
  return [
    damageCount('lost records', new Set(lost.map(({ record }) => idOf(record))).size),
    damageCount('stale reads', staleReads(trace).length),
    damageCount('duplicates', duplicates),
    damageCount('holes', holes),
    damageCount('failed attempts that only some replicas store', partial.length),
    damageCount('stale replicas that look current', current.filter(({ chunk }) => missedBy(chunk, successes)).length),
    ...running.map((state) =>
      countMeasure('The number of replicas that the master offers at the end', available(state).length),
    ),
  ];
}

export function waitsFor(who: ProcessId, world: World): Wait | undefined {
  const [control] = statesIn(master, world);
  if (who === control?.id) return waitOfMaster(control);
  const open = stateIn(chunkserver, world, who)?.pending[0];
  if (open)
    return {
      text: `${who} waits for ${listOf(open.missing)} to confirm ${quoted(open.mutation.record)}.`,
      needs: open.missing,
    };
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
      : { text: `${who} waits for the list of replicas from ${control.id}.`, needs: awaited };
  }

  return {
    text: `${who} waits for ${listOf(awaited)} to ${record ? `confirm ${quoted(record)}` : 'answer a read'}.`,
    needs: awaited,
  };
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
  return from && to ? { text: `An append needs the link from ${from} to ${to}.`, needs: [to], via: from } : undefined;
}

function waitOfMaster(state: Master): Wait | undefined {
  const { id, invited, lease, leasedUntil } = state;
  if (available(state).length === 0) return { text: `${id} hears from no current replica.`, needs: state.servers };
  const needs = invited.filter((server) => !confirmed(state).includes(server));
  if (needs.length > 0)
    return { text: `${id} waits for ${listOf(needs)} to confirm version ${state.proposed}.`, needs };
  if (lease === null)
    return leasedUntil === null
      ? undefined
      : { text: `${id} has restarted, and waits for any earlier lease to expire.` };
  return absent(state).length > 0
    ? { text: `${id} waits for the lease of ${lease.primary} to expire.`, needs: absent(state) }
    : undefined;
}
