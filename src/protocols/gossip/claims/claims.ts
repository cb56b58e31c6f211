/** Gossip has no deadline: any node can be missed in any round. So only a rumor that dies out breaks the claim. */

import type { Claim, EventId, LiveWorld, ProcessId, Situation } from '../../toolkit.ts';
import { broken, count, highestOf, listOf, lowestOf, situationAt, stateOf, undecided, upheld } from '../../toolkit.ts';
import { steps } from '../algorithm/messages.ts';
import { knows, node } from '../algorithm/node.ts';

/** Memory: the nodes to which a message was sent. It may still be on its way. */
export const allLearn: Claim<readonly ProcessId[]> = {
  id: 'all-learn',
  claim:
    'Every node learns the rumor with probability 1, provided that it can be reached and no limit on rounds is set.',
  source: 'Demers et al. 1987; Pittel 1987',
  on: ['learn', 'send'],
  start: [],
  observe(called, world, event) {
    if (event.kind === 'send') return [called.includes(event.to) ? called : [...called, event.to], undefined];
    return [called, unaware(world).length === 0 ? upheld('Every node knows the rumor.') : undefined];
  },
  conclude(called, world) {
    const left = unaware(world).filter((id) => world.statusOf(id) !== 'crashed');
    if (unaware(world).length === 0) return undefined;
    if (left.length === 0) return upheld('Every node that is up knows the rumor.');
    const who = left.length > 3 ? count(left.length, 'node') : listOf(left);
    const stopAfter = highestOf(world, 'stopAfter');
    const rounds = `${lowestOf(world, 'stopAfter') < stopAfter ? 'some ' : ''}nodes stop after ${count(stopAfter, 'round')}`;
    if (
      world.option('mode') === 'push' &&
      stopAfter === 0 &&
      world.processes.every((id) => staysSilent(id, called, world))
    )
      return broken([], `Every node that knows the rumor has stopped, so ${who} will never hear it.`);
    return world.option('mode') === 'push' && stopAfter > 0
      ? undecided(`Nothing is promised: ${rounds}. The rumor has not reached ${who}.`)
      : undecided(`The rumor has not reached ${who} yet.`);
  },
};

export const lastOne = situationAt(steps, 'learn', {
  id: 'last-one',
  title: 'All nodes but one know the rumor',
  when: (_, __, world) => unaware(world).length === 1,
});

/** Memory: the pushes that are on their way, or null once the rumor has died out. */
export const diesOut: Situation<readonly EventId[] | null> = {
  id: 'dies-out',
  title: 'The rumor dies out before every node knows it',
  on: ['send', 'receive', 'lost', 'timer'],
  start: [],
  observe(pushes, world, { id, kind, cause }) {
    if (pushes === null || highestOf(world, 'stopAfter') === 0 || world.option('mode') !== 'push')
      return [pushes, undefined];
    const left = kind === 'send' ? [...pushes, id] : pushes.filter((send) => send !== cause);
    if (left.length > 0) return [left, undefined];
    const missed = unaware(world);
    const isOver =
      missed.some((one) => world.statusOf(one) !== 'crashed') &&
      world.processes.every((one) => missed.includes(one) || stateOf(node, world.snapshotOf(one))?.hasStopped);
    return isOver ? [null, [id]] : [left, undefined];
  },
};

function unaware(world: LiveWorld): readonly ProcessId[] {
  return world.processes.filter((id) => {
    const state = stateOf(node, world.snapshotOf(id));
    return state === undefined || !knows(state);
  });
}

function staysSilent(id: ProcessId, called: readonly ProcessId[], world: LiveWorld): boolean {
  const state = stateOf(node, world.snapshotOf(id));
  return state !== undefined && (knows(state) ? state.hasStopped : !called.includes(id));
}
