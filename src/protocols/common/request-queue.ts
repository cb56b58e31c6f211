/** Client requests that wait at a server, in order of arrival and without duplicates. */
import { PersistentMap, type ProcessId, Queue } from '../toolkit.ts';

interface Numbered {
  readonly client: ProcessId;
  readonly request: number;
}

export interface RequestQueue<Request> {
  readonly queue: Queue<Request>;
  /** The requests in `queue`, by client and number. */
  readonly queued: PersistentMap<true>;
}

export const NO_REQUESTS: RequestQueue<never> = { queue: Queue.empty(), queued: PersistentMap.empty() };

/** Ignores a copy of a request that waits, or of `current`, which is being served. */
export function withRequest<Request extends Numbered, State extends RequestQueue<Request>>(
  state: State,
  request: Request,
  current: Numbered | null,
): State {
  const key = keyOf(request);
  if (state.queued.get(key) || (current !== null && keyOf(current) === key)) return state;
  return { ...state, queue: state.queue.push(request), queued: state.queued.set(key, true) };
}

export function withoutFirstRequest<State extends RequestQueue<Numbered>>(state: State): State {
  const { first } = state.queue;
  return first === undefined
    ? state
    : { ...state, queue: state.queue.rest(), queued: state.queued.delete(keyOf(first)) };
}

function keyOf({ client, request }: Numbered): string {
  return `${client}/${request}`;
}
