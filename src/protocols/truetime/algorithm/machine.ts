/** A server is ready, or it waits for a timestamp to pass. */

import { chart, startTimer, type WithReading } from '../../toolkit.ts';
import type { ServerEvent } from './messages.ts';
import { offsetCheck } from './offset-check.ts';
import {
  commit,
  createState,
  enqueue,
  handleSafeTime,
  mayCommit,
  type ServerState,
  sendSafeTime,
  serve,
  waitAgain,
} from './state.ts';

type Event = ServerEvent | ({ readonly type: 'safeInterval' } & WithReading);

export const truetimeServer = chart<ServerState, Event>(createState)({
  id: 'truetime',
  delays: { commitWait: (state) => state.wait },
  guards: {
    isWaiting: (state) => state.pending !== null,
    isReady: (state) => state.pending === null,
    mayCommit,
  },
  actions: {
    start: (state) => [
      state,
      [
        startTimer('safeInterval', state.options.safeInterval),
        ...(state.options.offsetCheck ? [startTimer('checkInterval', 0)] : []),
      ],
    ],
    sendSafeTime,
    handleSafeTime,
    enqueue,
    serve,
    commit,
    waitAgain,
  },
  extensions: [offsetCheck],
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
          { guard: 'mayCommit', target: 'waiting', reenter: true, actions: 'commit' },
          { target: 'waiting', reenter: true, actions: 'waitAgain' },
        ],
      },
    },
  },
});
