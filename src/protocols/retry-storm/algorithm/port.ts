/**
 * The port: one queue of bounded length for all senders, served in order, one request at a time.
 * What comes while the queue is full is dropped without a word, as a switch does (Kleppmann 2017, ch. 8, figure 8-2).
 */
import { chart, type Micros, type ProcessId, type Reaction } from '../../../core/sim/define.ts';
import { type Of, type Request, send, step } from './messages.ts';
import type { StormInput } from './options.ts';

export interface Port {
  /** The one that is served first; bounded by the capacity. */
  readonly queue: readonly (Request & { readonly from: ProcessId })[];
  readonly capacity: number;
  readonly service: Micros;
  readonly served: number;
  readonly dropped: number;
  readonly flaws: readonly string[];
}

type Next = Reaction<Port>;

function accept(state: Port, { from, payload }: Of<'Request'>): Next {
  const { queue, capacity, flaws } = state;
  const waiting = { from, ...payload };
  const full = queue.length >= capacity && !flaws.includes('no-limit');
  if (!full) {
    const longer = [...queue, waiting];
    return [{ ...state, queue: longer }, [step('enqueue', { ...waiting, length: longer.length })]];
  }
  // With its flaw the newest takes the place of the last in the queue, and nobody counts the one that is gone.
  if (flaws.includes('overwrite')) {
    const replaced = [...queue.slice(0, -1), waiting];
    return [{ ...state, queue: replaced }, [step('enqueue', { ...waiting, length: replaced.length })]];
  }
  return [{ ...state, dropped: state.dropped + 1 }, [step('drop', { ...waiting, length: queue.length })]];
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

function create({ options: { capacity, service }, flaws }: StormInput): Port {
  return { queue: [], capacity, service, served: 0, dropped: 0, flaws };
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
