/** The server: values by key on its disk, and a time that each request takes it. */
import { chart, drawWithin, type Micros, Queue, type Range, type Reaction } from '../../toolkit.ts';
import { type Of, send, step } from './messages.ts';
import type { TimeoutInput } from './options.ts';

interface Server {
  readonly seed: number;
  /** Local µs that a request takes. */
  readonly work: Range;
  readonly queue: Queue<Of<'Request'>>;
  /** On stable storage. */
  readonly values: Readonly<Record<string, string>>;
  /** Where its chance is drawn from: anew after each restart. */
  readonly address: string;
}

function create({ id, seed, options, incarnation }: TimeoutInput): Server {
  return { seed, work: options.work, queue: Queue.empty(), values: {}, address: `${id}/work/${incarnation}` };
}

/** The oldest request takes effect, and only then is answered: a crash between the two is what no client can see. */
function serve(state: Server): Reaction<Server> {
  const { first } = state.queue;
  if (first === undefined) return [state, []];
  const { from: client, payload } = first;
  const { op, key, value, request } = payload;
  const values = op === 'write' && value !== null ? { ...state.values, [key]: value } : state.values;
  const result = Object.hasOwn(values, key) ? (values[key] ?? null) : null;
  return [
    { ...state, queue: state.queue.rest(), values },
    [step('apply', { client, request, op, key }), send(client, 'Reply', { request, result })],
  ];
}

function workTime({ seed, address, work, queue: { first } }: Server): Micros {
  return first === undefined ? 0 : drawWithin(seed, `${address}/${first.from}/${first.payload.request}`, work);
}

export const server = chart<Server, Of<'Request'>>(create)({
  id: 'server',
  delays: { work: workTime },
  guards: {
    hasWork: (state) => state.queue.length > 0,
    hasMore: (state) => state.queue.length > 1,
  },
  actions: {
    enqueue: (state, request: Of<'Request'>) => [{ ...state, queue: state.queue.push(request) }, []],
    serve,
  },
  initial: 'idle',
  on: { Request: { actions: 'enqueue' } },
  states: {
    idle: { always: { guard: 'hasWork', target: 'working' } },
    working: {
      after: {
        work: [
          { guard: 'hasMore', target: 'working', reenter: true, actions: 'serve' },
          { target: 'idle', actions: 'serve' },
        ],
      },
    },
  },
});
