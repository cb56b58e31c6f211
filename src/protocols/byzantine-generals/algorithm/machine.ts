/** A general as a statechart: it commands or listens, round after round, and decides when the last has ended. */
import { chart } from '../../toolkit.ts';
import type { GeneralEvent } from './messages.ts';
import { commands, createState, decide, type General, isLastRound, order, receive, relay } from './state.ts';

const listening = { Order: { actions: 'receive' }, Relay: { actions: 'receive' } } as const;

export const general = chart<General, GeneralEvent>(createState)({
  id: 'general',
  delays: { round: (state) => state.roundLength },
  guards: {
    // A general that crashed has lost what it heard and can only look on.
    hasCrashed: (state) => state.hasCrashed,
    commands,
    lastRound: isLastRound,
  },
  actions: { order, receive, relay, decide },
  initial: 'starting',
  states: {
    starting: {
      always: [
        { guard: 'hasCrashed', target: 'absent' },
        { guard: 'commands', target: 'commander', actions: 'order' },
        { target: 'lieutenant' },
      ],
    },
    commander: {
      after: {
        round: [
          { guard: 'lastRound', target: 'decided', actions: 'decide' },
          { target: 'commander', reenter: true, actions: 'relay' },
        ],
      },
    },
    lieutenant: {
      on: listening,
      after: {
        round: [
          { guard: 'lastRound', target: 'decided', actions: 'decide' },
          { target: 'lieutenant', reenter: true, actions: 'relay' },
        ],
      },
    },
    decided: { on: listening },
    absent: {},
  },
});
