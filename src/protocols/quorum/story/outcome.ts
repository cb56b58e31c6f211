/** How a run ended for its readers and writers. */

import { joined, listOf } from '../../../core/base/words.ts';
import {
  type EndedRun,
  type Measure,
  type OutcomeTelling,
  operationWork,
  type ProcessId,
  type RunSoFar,
  stateIn,
  statesIn,
  tellObstacles,
  type Work,
  type World,
} from '../../../core/sim/define.ts';
import { hasWipe } from '../../common/has-wipe.ts';
import { damageCount } from '../../common/request-words.ts';
import { countStaleReads, isUp, type Outage, serviceWork } from '../../common/store-work.ts';
import { client } from '../algorithm/client.ts';
import { type Entry, entryText, isNewer } from '../algorithm/entry.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { isStandIn, replicasOf } from '../algorithm/options.ts';
import { isBehind, replica } from '../algorithm/replica.ts';
import { outageOf } from './work.ts';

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

export function work(world: World, run: RunSoFar): readonly Work[] {
  return [...operationWork(run), serviceWork(world, outageOf(world) ?? failedAntiEntropy(world, run))];
}

function failedAntiEntropy(world: World, { scenario }: RunSoFar): Outage | undefined {
  const running = replicasOf(scenario.processes).filter((id) => isUp(world, id));
  const [first, ...more] = statesIn(replica, world)[0]?.options.antiEntropy ? behindAmong(running, world) : [];
  if (first === undefined) return undefined;
  return {
    text: `Anti-entropy has not brought ${listOf([first, ...more])} up to date.`,
    reason: tellObstacles(world, first, running),
  };
}

export function measures(world: World, { trace, scenario }: RunSoFar): readonly Measure[] {
  const behind = behindAmong(replicasOf(scenario.processes), world);
  return [
    damageCount('stale reads', countStaleReads(trace)),
    { name: 'The number of replicas that are behind at the end', text: String(behind.length) },
  ];
}

function behindAmong(ids: readonly ProcessId[], world: World): readonly ProcessId[] {
  const all = ids.flatMap((id) => stateIn(replica, world, id)?.entries.entries() ?? []);
  return ids.filter((id) => {
    const state = stateIn(replica, world, id);
    return state !== undefined && all.some(([, entry]) => isBehind(state, entry));
  });
}

/** The setting that allows the harm, if there is one. */
function excuseFor(harm: string, world: World, { scenario: { processes, flaws } }: EndedRun): string {
  const setup = statesIn(client, world)[0]?.setup;
  if (setup === undefined || flaws.length > 0) return '';
  const [sum, replicas] = [setup.readQuorum + setup.writeQuorum, replicasOf(processes).length];
  if (sum <= replicas) return ` R + W = ${sum} is not more than N = ${replicas}, which allows that.`;
  if (setup.options.sloppy && processes.some(isStandIn)) return ' Sloppy quorums need not overlap, which allows that.';
  return harm === 'new-then-old' && !setup.options.writeBack ? ' Reads that do not write back allow that.' : '';
}
