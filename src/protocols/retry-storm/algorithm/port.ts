/**
 * The port: one queue of bounded length for all senders, served in order, one request at a time.
 * What comes while the queue is full is dropped without a word, as a switch does (Kleppmann 2017, ch. 8, figure 8-2).
 */
import { chart, type Micros, type ProcessId, type Reaction, rulesOver } from '../../toolkit.ts';
import { type Of, type Request, send, step } from './messages.ts';
import type { StormInput } from './options.ts';

export interface Port extends Pick<StormInput, 'rules'> {
  /** The one that is served first; bounded by the capacity. */
  readonly queue: readonly (Request & { readonly from: ProcessId })[];
  readonly capacity: number;
  readonly service: Micros;
  readonly served: number;
  readonly dropped: number;
}

type Next = Reaction<Port>;

const SOURCE = 'Kleppmann 2017, ch. 8, “Network congestion and queueing”';

const rule = rulesOver(({ rules }: Port) => rules, {
  queued: ['number', 'the requests in the queue', ({ queue }) => queue.length],
  capacity: ['number', 'the capacity of the queue', ({ capacity }) => capacity],
});

export const hasRoom = rule('has-room', {
  says: 'The queue has room.',
  source: SOURCE,
  facts: ['queued', 'capacity'],
  is: 'queued < capacity',
});

export const dropsNewest = rule('drops-newest', {
  says: 'Otherwise it drops the new request, instead of overwriting the last one.',
  source: SOURCE,
  is: 'true',
});

function accept(state: Port, { from, payload }: Of<'Request'>): Next {
  const waiting = { from, ...payload };
  const isFull = !hasRoom(state);
  if (isFull && dropsNewest(state))
    return [{ ...state, dropped: state.dropped + 1 }, [step('drop', { ...waiting, length: state.queue.length })]];
  const queue = [...(isFull ? state.queue.slice(0, -1) : state.queue), waiting];
  return [{ ...state, queue }, [step('enqueue', { ...waiting, length: queue.length })]];
}

function serve(state: Port): Next {
  const [first, ...queue] = state.queue;
  if (first === undefined) return [state, []];
  const { from, request, attempt } = first;
  return [
    { ...state, queue, served: state.served + 1 },
    [
      step('serve', { from, request, attempt, length: queue.length, served: state.served + 1 }),
      send(from, 'Reply', { request, attempt }),
    ],
  ];
}

function create({ options: { capacity, service }, rules }: StormInput): Port {
  return { queue: [], capacity, service, served: 0, dropped: 0, rules };
}

export const port = chart<Port, Of<'Request'>>(create)({
  id: 'port',
  delays: { service: (state) => state.service },
  guards: {
    hasWork: (state) => state.queue.length > 0,
    hasMore: (state) => state.queue.length > 1,
  },
  actions: { accept, serve },
  initial: 'idle',
  on: { Request: { actions: 'accept' } },
  states: {
    idle: { always: { guard: 'hasWork', target: 'busy' } },
    busy: {
      after: {
        service: [
          { guard: 'hasMore', target: 'busy', reenter: true, actions: 'serve' },
          { target: 'idle', actions: 'serve' },
        ],
      },
    },
  },
});
