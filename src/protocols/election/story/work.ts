/** What an election is for, and what a node waits for. */

import { say } from '#say';
import { lastLeader, nobody } from '#strings/common-cluster.ts';
import { roleIn } from '../../common/leader.ts';
import { outageJobs } from '../../common/outages.ts';
import type { ProcessId, RunResult, RunSoFar, Trace, Wait, Work, World } from '../../toolkit.ts';
import {
  byRank,
  countMeasure,
  eventsOfKind,
  inReach,
  listOf,
  livingStates,
  stateIn,
  timeMeasure,
  withStatus,
} from '../../toolkit.ts';
import { node } from '../algorithm/node.ts';
import { higherThan, type Node } from '../algorithm/state.ts';

export const UNLED = 'Not every running node has a leader that it can reach.';

export function runningNodes(world: World): readonly Node[] {
  return livingStates(node, world).filter(({ id }) => withStatus(world, 'up', [id]).length > 0);
}

export function leadersAmong(nodes: readonly Node[]): readonly ProcessId[] {
  return nodes.flatMap(({ id, leader }) => (id === leader ? id : []));
}

export function firstUnled(world: World): Node | undefined {
  const running = runningNodes(world);
  return running.find(
    ({ id, leader }) => leader === null || !inReach(world, id, leadersAmong(running)).includes(leader),
  );
}

export function work(world: World, run: RunSoFar): readonly Work[] {
  const highest = byRank(run.scenario.processes).at(-1);
  const jobs = outageJobs(run, ['role', 'follow'], firstUnled(world)?.id, ({ running, reach, latest }) => {
    const isLed = (id: ProcessId) => {
      const leader = latest(id, 'role').role === 'follower' ? String(latest(id, 'follow').leader ?? highest) : id;
      return latest(leader, 'role').role === 'leader' && reach(id).includes(leader);
    };
    return running.length > 0 && running.every(isLed);
  });
  const lack = leadersAmong(runningNodes(world)).length === 0 ? 'No running node leads.' : UNLED;
  const success = firstUnled(world) ? 'The nodes had a leader.' : 'Every running node has a leader.';
  return [
    {
      id: 'leader',
      isOngoing: true,
      jobs,
      tell: ({ waiting }) => (waiting > 0 ? lack : success),
      wait: 'The longest time in which a running node has no leader in reach',
    },
  ];
}

export function electionMessages(trace: Trace): number {
  return eventsOfKind(trace, 'send').filter((id) => !['Ping', 'Pong', 'Ack'].includes(trace.word(id))).length;
}

export function measures(world: World, run: RunSoFar): readonly RunResult[] {
  const leaders = leadersAmong(livingStates(node, world));
  const rivalry = outageJobs(
    run,
    ['role'],
    undefined,
    ({ running, latest }) => running.filter((id) => latest(id, 'role').role === 'leader').length < 2,
  ).reduce((sum, { from, until = world.at }) => sum + until - from, 0);
  return [
    {
      name: lastLeader,
      text: leaders.length > 1 ? `${listOf(leaders)} at once` : (leaders[0] ?? nobody),
      harm: Math.max(1, leaders.length),
    },
    timeMeasure('split-brain-time', 'The time with more than one running leader', rivalry, {
      tolerance: 2 * run.scenario.network.delay[1],
      kind: 'harm',
    }),
    countMeasure('election-messages', 'The number of election messages', electionMessages(run.trace)),
  ];
}

export function waitsFor(process: ProcessId, world: World): Wait | undefined {
  const state = stateIn(node, world, process);
  if (state === undefined) return undefined;
  const { leader, answers, processes } = state;
  if (leader !== null) {
    if (roleIn(world, process) === 'checking')
      return { text: say`${process} waits for ${leader} to answer its ping.`, needs: [leader] };
    const isLed = inReach(world, process, leadersAmong(livingStates(node, world))).includes(leader);
    return isLed
      ? undefined
      : { text: say`${process} takes ${leader} for the leader until a ping goes unanswered.`, needs: [leader] };
  }
  if (roleIn(world, process) === 'waiting')
    return {
      text: say`${process} has yielded to ${listOf(answers)}, and waits to hear who leads.`,
      needs: higherThan(state),
    };
  if (answers.length > 0) return { text: say`${process} has an OK from ${listOf(answers)}, but has not yielded.` };
  return state.passed === null
    ? { text: say`${process} waits for an OK from a higher node.`, needs: higherThan(state) }
    : { text: say`${process} waits for the election to come round the ring.`, needs: processes };
}
