/** The rumor should reach every node that has not crashed. */

import { say } from '#say';
import { commonValue } from '../../common/common-value.ts';
import { runningWork } from '../../common/upkeep.ts';
import type { EndedRun, Job, Measure, ProcessId, Wait, Work, World } from '../../toolkit.ts';
import { count, countMeasure, eventsOfKind, inReach, listOf, stateIn, statesIn } from '../../toolkit.ts';
import { knows, mayAnswer, node, partnerCount, stops } from '../algorithm/node.ts';
import { roundAt } from '../algorithm/options.ts';
import { hasDiedOut } from '../figures/scene.ts';

/** More nodes are counted, not named. */
const MAX_NAMED = 3;

export function informedIn(world: World): readonly ProcessId[] {
  return statesIn(node, world)
    .filter(knows)
    .map(({ id }) => id);
}

export function work(world: World, { scenario, trace }: EndedRun): readonly Work[] {
  const informed = informedIn(world);
  const wipes = eventsOfKind(trace, 'restart').filter((id) => trace.word(id) === 'wiped');
  // A node that learns the rumor again has waited since it forgot it.
  const waitsOf = (id: ProcessId, lane: number): readonly Job[] => {
    const learned = trace.steps('learn').filter((step) => trace.lane(step) === lane);
    return (learned.length > 0 ? learned : [0]).map((step, index) => {
      const wipe = wipes.find((one) => trace.lane(one) === lane && one > (learned[index - 1] ?? Infinity));
      return { id, process: id, from: trace.at(wipe ?? 0), until: trace.at(step), status: 'done' };
    });
  };
  const survivors = world.processes.filter(({ status }) => status !== 'crashed');
  const left = survivors.map(({ id }) => id).filter((id) => !informed.includes(id));
  const surviving = survivors.length < trace.lanes.length ? 'surviving ' : '';
  const who = left.length > MAX_NAMED ? say`${left.length} of ${survivors.length} ${surviving}nodes` : listOf(left);
  const rumor: Work = {
    id: 'rumor',
    jobs: survivors.flatMap(({ id, lane }): readonly Job[] =>
      left.includes(id) ? [{ id, process: id, from: 0, status: 'waiting' }] : waitsOf(id, lane),
    ),
    wait: 'One node’s wait for the rumor',
    longestWait: 'The last node’s wait for the rumor',
    tell: () =>
      left.length === 0
        ? say`Every ${surviving}node knows the rumor.`
        : say`${who} ${left.length === 1 ? 'does' : 'do'} not know the rumor.`,
  };
  return [rumor, runningWork(world, scenario.processes, 'No node is running.')];
}

export function measures(world: World, { scenario, trace }: EndedRun): readonly Measure[] {
  const last = trace.steps('learn').slice(-1);
  const informed = informedIn(world);
  const isUnfinished = world.processes.some(({ id, status }) => status !== 'crashed' && !informed.includes(id));
  return [
    countMeasure('informed', 'The number of nodes that have the rumor', informed.length),
    ...last.map((id) => ({
      ...countMeasure('rounds', 'The last round in which a node learns the rumor', roundAt(scenario, trace.at(id))),
      isUnfinished,
    })),
  ];
}

export function waitsFor(process: ProcessId, world: World): Wait | undefined {
  const state = stateIn(node, world, process);
  if (state === undefined || knows(state)) return undefined;
  if (hasDiedOut(world)) {
    const rounds = commonValue(statesIn(node, world).map(({ options }) => options.stopAfter));
    const plain = say`Each node that knows it has stopped, so ${process} will never hear it.`;
    if (rounds === undefined) return { text: plain };
    const text = say`Each node that knows it has stopped after ${count(rounds, 'round')}, so ${process} will never hear it.`;
    return { text, assumes: [stops], plain };
  }
  const needs = statesIn(node, world)
    .filter((one) => knows(one) && (one.options.mode !== 'push' || !one.hasStopped))
    .map(({ id }) => id);
  const reachable = inReach(world, process, needs).length;
  if (reachable > 0)
    return {
      text: say`${process} is in reach of ${count(reachable, 'node')} that can pass the rumor on, but partners are picked at random.`,
      assumes: [partnerCount, mayAnswer],
    };
  return { text: say`${process} waits for a node that can pass the rumor on.`, needs };
}
