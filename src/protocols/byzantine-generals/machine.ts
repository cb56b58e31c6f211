/** A general as a statechart: it commands or listens, round after round, and decides when the last has ended. */
import { setup } from 'xstate';
import { actions } from '../../sim/actor.ts';
import type { GeneralEvent } from './messages.ts';
import type { GeneralInput } from './options.ts';
import { commands, createState, decide, type General, order, receive, relay } from './state.ts';

const chart = setup({
  types: {} as { context: General; events: GeneralEvent; input: GeneralInput },
  delays: { round: ({ context }) => context.roundLength },
  guards: {
    // A general that crashed has lost what it heard and can only look on.
    hasCrashed: ({ context }) => context.hasCrashed,
    commands: ({ context }) => commands(context),
    lastRound: ({ context }) => context.round === context.depth,
  },
  actions: actions({ order, receive, relay, decide }),
});

const listening = { Order: { actions: 'receive' }, Relay: { actions: 'receive' } } as const;

export const general = chart.createMachine({
  id: 'general',
  context: ({ input }) => createState(input),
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
