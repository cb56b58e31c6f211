/** One chart for both parts: a server replies to one request after the other, a client asks, listens and corrects. */
import { setup } from 'xstate';
import { actions } from '../../sim/actor.ts';
import { slewClock } from '../../sim/define/effects.ts';
import type { NtpEvent } from './messages.ts';
import {
  createState,
  decide,
  enqueue,
  handleReply,
  isAwaited,
  isLast,
  isServer,
  type NtpInput,
  type NtpState,
  poll,
  reply,
} from './state.ts';

const chart = setup({
  types: {} as { context: NtpState; events: NtpEvent | { readonly type: 'slewEnd' }; input: NtpInput },
  delays: {
    poll: ({ context }) => context.options.poll,
    requestTimeout: ({ context }) => context.options.requestTimeout,
    processing: ({ context }) => context.options.processing,
  },
  guards: {
    isServer: ({ context }) => isServer(context),
    hasMore: ({ context }) => context.queue.length > 1,
    isLast: ({ context, event }) => event.type === 'Reply' && isLast(context, event),
    isAwaited: ({ context, event }) => event.type === 'Reply' && isAwaited(context, event),
  },
  actions: actions({
    enqueue,
    reply,
    poll,
    handleReply,
    decide,
    endSlew: (state: NtpState) => [state, [slewClock(0)]],
  }),
});

export const ntpProcess = chart.createMachine({
  id: 'ntp',
  context: ({ input }) => createState(input),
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
