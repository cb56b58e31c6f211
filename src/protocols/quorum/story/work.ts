/** The work of the store, and the answers that a client still needs. */
import { say, type Words } from '#say';
import { countStaleReads, isUp, type Outage, serviceWork } from '../../common/store-work.ts';
import type { Measure, ProcessId, RunSoFar, Tally, Wait, Work, World } from '../../toolkit.ts';
import {
  count,
  countMeasure,
  harmMeasure,
  inReach,
  listOf,
  operationWork,
  stateIn,
  statesIn,
  tellObstacles,
} from '../../toolkit.ts';
import { client, replyCounts } from '../algorithm/client.ts';
import { replicasOf } from '../algorithm/options.ts';
import { isBehind, replica } from '../algorithm/replica.ts';
import { quorumsOf, type Sizes } from '../algorithm/sizes.ts';
import { standIn } from '../algorithm/stand-in.ts';

export function work(world: World, run: RunSoFar): readonly Work[] {
  return [
    ...operationWork(run).map(withoutQuorum),
    serviceWork(world, outageOf(world) ?? failedAntiEntropy(world, run)),
  ];
}

/** An operation can get answers and still lack its quorum, so it is not told as unanswered. */
function withoutQuorum(work: Work): Work {
  const tell = (tally: Tally): Words => {
    const { planned, done } = tally;
    if (done === planned) return work.tell(tally);
    return say`${planned === 1 ? say`The ${work.id}` : say`${planned - done} of ${planned} ${work.id}s`} did not finish.`;
  };
  return { ...work, tell };
}

function failedAntiEntropy(world: World, { scenario }: RunSoFar): Outage | undefined {
  const running = replicasOf(scenario.processes).filter((id) => isUp(world, id));
  const [first, ...more] = statesIn(replica, world)[0]?.options.antiEntropy ? behindAmong(running, world) : [];
  if (first === undefined) return undefined;
  return {
    text: say`Anti-entropy has not brought ${listOf([first, ...more])} up to date.`,
    reason: tellObstacles(world, first, running),
  };
}

export function measures(world: World, { trace, scenario }: RunSoFar): readonly Measure[] {
  const behind = behindAmong(replicasOf(scenario.processes), world);
  return [
    harmMeasure('stale-reads', 'The number of stale reads', countStaleReads(trace)),
    countMeasure('stale-replicas', 'The number of replicas that are behind at the end', behind.length),
  ];
}

export function behindAmong(ids: readonly ProcessId[], world: World): readonly ProcessId[] {
  const all = ids.flatMap((id) => stateIn(replica, world, id)?.entries.entries() ?? []);
  return ids.filter((id) => {
    const state = stateIn(replica, world, id);
    return state !== undefined && all.some(([, entry]) => isBehind(state, entry));
  });
}

export function waitsFor(process: ProcessId, world: World): Wait | undefined {
  const owners = [...new Set(stateIn(standIn, world, process)?.hints.map(({ hint }) => hint))];
  if (owners.length > 0) return { text: say`${process} waits to hand data over to ${listOf(owners)}.`, needs: owners };
  const state = stateIn(client, world, process);
  if (!state?.round) return undefined;
  const { setup, round } = state;
  const needed = round.entry === null ? neededText(setup, 'R', 'answer') : neededText(setup, 'W', 'ack');
  const needs = [...setup.replicas, ...setup.standIns].filter((id) => !round.heard.includes(id));
  return {
    text: say`${process} needs ${needed} and has ${round.heard.length}.`,
    assumes: [replyCounts],
    plain: say`${process} needs ${needed} and has counted ${round.heard.length}.`,
    needs,
  };
}

/** "R = 2 answers", or "3 answers" if the rule in force asks for another number than the option. */
export function neededText(sizes: Sizes, option: 'R' | 'W', noun?: string): string {
  const quorum = option === 'R' ? 'readQuorum' : 'writeQuorum';
  const needed = quorumsOf(sizes)[quorum];
  const most = Math.min(needed, sizes.replicas.length);
  const prefix = needed === sizes[quorum] ? `${option} = ` : needed > most ? 'more than ' : '';
  return prefix + (noun ? count(most, noun) : most);
}

function outageOf(world: World): Outage | undefined {
  const clients = statesIn(client, world);
  const [first] = clients;
  if (first === undefined) return undefined;
  const { replicas, standIns, id } = first.setup;
  const all = [...replicas, ...standIns];
  const reaches = (quorum: 'readQuorum' | 'writeQuorum') =>
    clients.some(({ setup }) => inReach(world, setup.id, all).length >= quorumsOf(setup)[quorum]);
  const canRead = reaches('readQuorum');
  const canWrite = reaches('writeQuorum');
  if (canRead && canWrite) return undefined;
  const which = canRead ? 'write ' : canWrite ? 'read ' : '';
  return { text: say`No client can reach a ${which}quorum.`, reason: tellObstacles(world, id, all) };
}
