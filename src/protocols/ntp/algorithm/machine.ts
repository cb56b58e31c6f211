/** One chart for both parts: a server replies to one request after the other, a client asks, listens and corrects. */
import { chart, slewClock, type WithReading } from '../../toolkit.ts';
import type { NtpEvent } from './messages.ts';
import {
  createState,
  decide,
  enqueue,
  handleReply,
  isAwaited,
  isLast,
  isServer,
  type NtpState,
  poll,
  reply,
} from './state.ts';

export const ntpProcess = chart<NtpState, NtpEvent | ({ readonly type: 'slewEnd' } & WithReading)>(createState)({
  id: 'ntp',
  delays: {
    poll: (state) => state.options.poll,
    requestTimeout: (state) => state.options.requestTimeout,
    processing: (state) => state.options.processing,
  },
  guards: {
    isServer,
    hasMore: (state) => state.queue.length > 1,
    isLast,
    isAwaited,
  },
  actions: {
    enqueue,
    reply,
    poll,
    handleReply,
    decide,
    endSlew: (state) => [state, [slewClock(0)]],
  },
  initial: 'starting',
  // A slew goes on while the next round begins.
  on: { slewEnd: { actions: 'endSlew' } },
  states: {
    starting: { always: [{ guard: 'isServer', target: 'serving' }, { target: 'idle' }] },
    serving: {
      on: { Request: { target: 'replying', actions: 'enqueue' } },
    },
    replying: {
      on: { Request: { actions: 'enqueue' } },
      after: {
        processing: [
          { guard: 'hasMore', target: 'replying', reenter: true, actions: 'reply' },
          { target: 'serving', actions: 'reply' },
        ],
      },
    },
    idle: {
      after: { poll: { target: 'waiting', actions: 'poll' } },
    },
    waiting: {
      on: {
        Reply: [
          { guard: 'isLast', target: 'idle', actions: ['handleReply', 'decide'] },
          { guard: 'isAwaited', actions: 'handleReply' },
        ],
      },
      after: { requestTimeout: { target: 'idle', actions: 'decide' } },
    },
  },
});
