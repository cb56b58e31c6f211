/** How a run ends for writers and readers. */
import { say, type Words } from '#say';
import type { EndedRun, OutcomeTelling, Trace, World } from '../../toolkit.ts';
import { count, joined, listOf, operationJobs, statesIn } from '../../toolkit.ts';
import { holds, quoted, sift, slotsOf } from '../algorithm/chunk.ts';
import { allWritten, chunkserver, mayRead } from '../algorithm/chunkserver.ts';
import { isCurrent, master, nextVersion, waitsForExpiry } from '../algorithm/master.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { missedBy, staleReads } from './history.ts';

export function outcome(world: World, run: EndedRun): OutcomeTelling | undefined {
  const { current, successes, outdated, lost, duplicates, holes } = survey(world, run.trace);
  if (lost[0]) {
    const fault = say`The append of ${quoted(lost[0].record)} succeeded, but no current replica has it at offset ${lost[0].offset}.`;
    return harm('A record is lost', fault);
  }
  if (run.verdicts.some(({ holds }) => holds === false)) return undefined;
  const [stale] = staleReads(run.trace);
  if (stale) {
    const reason = stale.read.detail.isCached && 'GFS allows that while a client’s cached list has a stale replica.';
    return harm('A stale read', say`A read by ${stale.read.process} missed ${quoted(stale.missed.record)}.`, reason);
  }
  for (const { id, chunk } of current) {
    const missed = missedBy(chunk, successes)?.record;
    if (missed)
      return harm(
        'A record is missing',
        say`${id} lacks ${quoted(missed)}, and the master cannot tell that it is stale.`,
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
  const promise =
    'GFS allows that: it promises only that each successful append is on all current replicas, at one offset.';
  if (leftovers.length > 0) return harm('At least once', say`A reader may find up to ${listOf(leftovers)}.`, promise);
  const settled = say`Every record is on ${count(current.length, 'replica')}${current.length > 1 ? say`, at the same offset` : ''}.`;
  const rest =
    outdated.length > 0
      ? say`There is no current copy on ${listOf(outdated)}.`
      : say`There is no duplicate and no hole.`;
  return { result: 'fine', title: 'Every record is stored', text: say`<settled>${settled}</settled> ${rest}`, safe };
}

function harm(title: string, fault: Words, reason: string | false = false): OutcomeTelling {
  const assumes = [isCurrent, waitsForExpiry, nextVersion, allWritten, mayRead];
  return { result: 'allowed', title, text: joined([say`<fault>${fault}</fault>`, reason]), assumes, plain: fault };
}

/** The state of the chunk on the replicas that have the master's version. */
export function survey(world: World, trace: Trace) {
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
