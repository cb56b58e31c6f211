/** How a run ended for its readers and writers. */

import { joined, listOf } from '../../../core/base/words.ts';
import { type EndedRun, type OutcomeTelling, type RunSoFar, statesIn, type World } from '../../../core/sim/define.ts';
import { hasWipe } from '../../common/has-wipe.ts';
import { client } from '../algorithm/client.ts';
import { type Entry, entryText, isNewer } from '../algorithm/entry.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { isStandIn, replicasOf } from '../algorithm/options.ts';
import { replica } from '../algorithm/replica.ts';
import { behindAmong } from './work.ts';

const HARMS: Readonly<Record<string, string>> = {
  'stale-read': 'A read missed a finished write',
  'lost-write': 'A finished write was lost to an earlier one',
  'new-then-old': 'A read returned an older value than the read before it',
};

export function outcome(world: World, run: EndedRun): OutcomeTelling {
  const [harm, fault] =
    Object.entries(HARMS).find(([id]) => run.matches.some(({ situation }) => situation === id)) ?? [];
  if (harm !== undefined && fault !== undefined)
    return { result: 'harm', text: `${fault}.${excuseFor(harm, world, run)}`, phrases: { fault } };
  const wiped = wipedWrite(world, run);
  if (wiped !== undefined)
    return { result: 'harm', text: `A disk was lost, and no replica has the finished write ${entryText(wiped)}.` };
  const { operations } = run.trace;
  if (operations.length === 0) return { result: 'open', text: 'Nobody has read or written.' };
  const behind = behindAmong(replicasOf(run.scenario.processes), world);
  const rest = behind.length === 0 ? '' : `${listOf(behind)} ${behind.length === 1 ? 'is' : 'are'} still behind.`;
  if (!operations.some(({ op, status }) => op === 'read' && status === 'ok'))
    return { result: 'fine', text: joined(['Every write reached its quorum.', rest]) };
  const settled = 'No read missed a finished write';
  return {
    result: 'fine',
    text: joined([`Every operation reached its quorum. ${settled}.`, rest]),
    phrases: { settled },
    safe: `${settled}.`,
  };
}

function wipedWrite(world: World, { scenario, trace }: RunSoFar): Entry | undefined {
  if (!hasWipe(scenario.faults)) return undefined;
  const replicas = statesIn(replica, world);
  return stepsIn('write', trace).findLast(
    ({ detail: { entry, quorum } }) =>
      !quorum.some(isStandIn) && replicas.every(({ entries }) => isNewer(entry, entries.get(entry.key))),
  )?.detail.entry;
}

/** The setting that allows the harm, if there is one. */
function excuseFor(harm: string, world: World, { scenario: { processes } }: EndedRun): string {
  const setup = statesIn(client, world)[0]?.setup;
  if (setup === undefined) return '';
  const [sum, replicas] = [setup.readQuorum + setup.writeQuorum, replicasOf(processes).length];
  if (sum <= replicas) return ` R + W = ${sum} is not more than N = ${replicas}, which allows that.`;
  if (setup.options.sloppy && processes.some(isStandIn)) return ' Sloppy quorums need not overlap, which allows that.';
  return harm === 'new-then-old' && !setup.options.writeBack ? ' Reads that do not write back allow that.' : '';
}
