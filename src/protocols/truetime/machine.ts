/** A server is ready, or it waits for a timestamp to pass. */
import { setup } from 'xstate';
import { actions } from '../../sim/actor.ts';
import { startTimer } from '../../sim/define/effects.ts';
import type { WithReading } from '../../sim/define/messages.ts';
import type { ServerEvent } from './messages.ts';
import {
  commit,
  createState,
  enqueue,
  handleSafeTime,
  hasPassed,
  type ServerInput,
  type ServerState,
  sendSafeTime,
  serve,
  waitAgain,
} from './state.ts';

type Event = ServerEvent | ({ readonly type: 'safeInterval' } & WithReading);

const chart = setup({
  types: {} as { context: ServerState; events: Event; input: ServerInput },
  delays: { commitWait: ({ context }) => context.wait },
  guards: {
    isWaiting: ({ context }) => context.pending !== null,
    isReady: ({ context }) => context.pending === null,
    hasPassed: ({ context, event }) => hasPassed(context, event),
  },
  actions: actions({
    start: (state: ServerState) => [state, [startTimer('safeInterval', state.options.safeInterval)]],
    sendSafeTime,
    handleSafeTime,
    enqueue,
    serve,
    commit,
    waitAgain,
  }),
});

export const truetimeServer = chart.createMachine({
  id: 'truetime',
  context: ({ input }) => createState(input),
  entry: 'start',
  on: { safeInterval: { actions: 'sendSafeTime' }, Safe: { actions: 'handleSafeTime' } },
  initial: 'serving',
  states: {
    serving: {
      on: { Request: { actions: ['enqueue', 'serve'] } },
      always: { guard: 'isWaiting', target: 'waiting' },
    },
    waiting: {
      always: { guard: 'isReady', target: 'serving' },
      on: { Request: { actions: 'enqueue' } },
      after: {
        commitWait: [
          // The next write in the queue may begin at once.
          { guard: 'hasPassed', target: 'waiting', reenter: true, actions: 'commit' },
          { target: 'waiting', reenter: true, actions: 'waitAgain' },
        ],
      },
    },
  },
});
