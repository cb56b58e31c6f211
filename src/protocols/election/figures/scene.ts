/** Whom each process takes for the leader, and where it stands in the election. */

import type { Card, ProcessId, Row, RunSoFar, Scene, World } from '../../toolkit.ts';
import { cardsOf, livingStates } from '../../toolkit.ts';
import { node } from '../algorithm/node.ts';
import type { Node } from '../algorithm/state.ts';

export function scene(world: World, { scenario }: RunSoFar): Scene {
  const living = livingStates(node, world);
  const ids = living.map(({ id }) => id);
  const leaders = living.filter(({ id, leader }) => id === leader);
  return {
    crowd: {
      ring: scenario.options.algorithm === 'ring' || undefined,
      steady: true,
      timers: ['answer'],
      legend: [
        { mark: 'timer', label: 'time left for an answer' },
        { mark: 'under way', label: 'still on its way' },
      ],
    },
    cards: cardsOf(world, ({ id, snapshot }): Card => {
      const state = living.find((one) => one.id === id);
      if (state === undefined) return {};
      if (state.leader !== id) return { rows: [rowOf(state, snapshot.value, ids)] };
      if (leaders.length > 1) return { tone: 'fault', note: `one of ${leaders.length} leaders` };
      return { note: id === state.ranked.findLast((one) => ids.includes(one)) ? 'highest alive' : undefined };
    }),
  };
}

function rowOf({ id, leader, answers, passed }: Node, phase: unknown, living: readonly ProcessId[]): Row {
  if (phase === 'candidate') return { label: 'OK from', value: answers.join(' ') || 'nobody' };
  if (phase === 'waiting') return { label: 'yields to', value: answers.at(-1) };
  if (phase === 'participant') return { label: 'proposes', value: passed === id ? 'itself' : passed };
  return {
    label: 'leader',
    cells: leader === null ? [] : [{ text: leader, color: living.includes(leader) ? 'leading' : 'fault' }],
  };
}
