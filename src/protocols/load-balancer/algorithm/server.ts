/** A server works through its queue in order. It does not know which requests have already timed out. */

import { NO_REQUESTS, type RequestQueue, withoutFirstRequest, withRequest } from '../../common/request-queue.ts';
import { andThen, chart, chartExtension, drawExponential, type ProcessId, type Reaction } from '../../toolkit.ts';
import { addGarbage, beginPause, createHeap, endPause, type Heap, mustCollect } from './heap.ts';
import { type Of, type Request, send } from './messages.ts';
import type { Input } from './options.ts';

/** The first request in the queue is being served. */
export interface Server extends Heap, RequestQueue<Request & { readonly client: ProcessId }> {
  /** Only if service times are random. */
  readonly seed?: number;
}

function enqueue(state: Server, { from, payload: { request } }: Of<'Request'>): Reaction<Server> {
  return [withRequest(state, { client: from, request }, null), []];
}

function refuse(state: Server, { from, payload: { request } }: Of<'Request'>): Reaction<Server> {
  return [state, [send(from, 'Reply', { request, ok: false })]];
}

function reply(state: Server): Reaction<Server> {
  const { first } = state.queue;
  if (first === undefined) return [state, []];
  return andThen<Server>(
    [withoutFirstRequest(state), [send(first.client, 'Reply', { request: first.request, ok: true })]],
    addGarbage,
  );
}

function serviceTime({ options, seed, queue }: Server): number {
  return seed === undefined
    ? options.service
    : drawExponential(seed, `service/${queue.first?.request}`, options.service);
}

const garbageCollection = chartExtension<Server, Of<'Collect'> | { readonly type: 'gcPause' }>('gc')({
  guards: { mustCollect },
  actions: {
    replyAndPause: (state) => andThen(reply(state), beginPause<Server>),
    plan: (state): Reaction<Server> => [{ ...state, isPlanned: true }, []],
    beginPause: beginPause<Server>,
    endPause: endPause<Server>,
  },
  states: {
    idle: { on: { Collect: { target: 'collecting', actions: ['plan', 'beginPause'] } } },
    busy: {
      on: { Collect: { actions: 'plan' } },
      after: { service: { guard: 'mustCollect', target: 'collecting', actions: 'replyAndPause' } },
    },
    collecting: { on: { gcPause: { target: 'idle', actions: 'endPause' } } },
  },
});

export const server = chart<Server, Of<'Request'>>((input: Input) => ({
  ...NO_REQUESTS,
  ...createHeap(input),
  ...(input.model?.serviceTimes === 'random' && { seed: input.seed }),
}))({
  id: 'server',
  delays: { service: serviceTime },
  extensions: [garbageCollection],
  guards: {
    canAccept: ({ options, queue }) => !options.failing && queue.length < options.queueLimit,
    hasWork: ({ queue }) => queue.length > 0,
    hasMore: ({ queue }) => queue.length > 1,
  },
  actions: { enqueue, refuse, reply },
  initial: 'idle',
  on: { Request: [{ guard: 'canAccept', actions: 'enqueue' }, { actions: 'refuse' }] },
  states: {
    idle: { always: { guard: 'hasWork', target: 'busy' } },
    busy: {
      after: {
        service: [
          { guard: 'hasMore', target: 'busy', reenter: true, actions: 'reply' },
          { target: 'idle', actions: 'reply' },
        ],
      },
    },
  },
});
