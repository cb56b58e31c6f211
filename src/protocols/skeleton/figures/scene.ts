/** The figure as data: who holds what. The renderer adds messages, faults, timers and controls (docs/scenes.md). */

import { cardsOf, type Scene, stateOf, type World } from '../../toolkit.ts';
import { keepsCount, pinger } from '../algorithm/pinger.ts';

export function scene(world: World): Scene {
  return {
    layout: 'ring',
    cards: cardsOf(world, ({ snapshot, status }) => {
      const state = stateOf(pinger, snapshot);
      if (state === undefined) return {};
      const waits = status === 'up' && snapshot.value === 'waiting';
      return {
        rows: [
          { label: 'pings sent', value: state.round, stable: keepsCount(state) },
          { label: 'answered', value: state.answered },
        ],
        // What follows from the state. Ids are shown as names.
        note: waits ? `waits for ${state.next}` : undefined,
      };
    }),
  };
}
