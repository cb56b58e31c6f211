/**
 * Every process keeps the queue of all requests: 3(n−1) messages an entry (Lamport 1978, rules 1 to 5). As in most
 * textbooks, a process waits for a reply from each other one; the paper also takes any other later message.
 */
import { andThen, type ProcessId } from '../../toolkit.ts';
import { type Stamped, type StampedMessage, send } from './messages.ts';
import {
  type Algorithm,
  countReply,
  isPermitted,
  isSame,
  type Next,
  type Node,
  noteTie,
  othersOf,
  ownRequest,
  precedes,
  type Request,
  requestIn,
  rule,
  without,
} from './state.ts';

export const inOrder = rule('in-order', {
  says: 'It handles each sender’s messages once, in the order of sending (FIFO).',
  source: 'Lamport 1978',
  is: 'true',
});

export const lamport: Algorithm = {
  title: 'Lamport',
  ask: (state, own) => post(enqueue(state, own), othersOf(state), 'Request', { timestamp: own.timestamp }),
  receive(state, message) {
    if (message.type === 'Token') return [state, []];
    return inOrder(state) ? handleInOrder(state, message) : handle(state, message);
  },
  mayEnter: (state) => isPermitted(state) && aheadOf(state) === undefined,
  release: (state, own) => tickAndPost({ ...state, queue: without(state.queue, own) }, othersOf(state), 'Release', own),
};

/** The first request in the queue, if it goes before the process's own. */
export function aheadOf(state: Node): Request | undefined {
  const own = ownRequest(state);
  const [first] = state.queue;
  return own && first && !isSame(first, own) && precedes(state, first, own) ? first : undefined;
}

/** Rule IR2: a receipt moves the clock past the sender's. A message that is held back counts when it is handled. */
function handle(before: Node, message: StampedMessage): Next {
  const { timestamp, clock = timestamp } = message.payload;
  const state = { ...before, clock: Math.max(before.clock, clock) + 1 };
  const request = requestIn(message);
  if (message.type === 'Reply') return countReply(state, message);
  if (message.type === 'Release') return [{ ...state, queue: without(state.queue, request) }, []];
  return andThen(noteTie(state, request), (next) =>
    tickAndPost(enqueue(next, request), [request.process], 'Reply', request),
  );
}

function enqueue(state: Node, request: Request): Node {
  const queue = without(state.queue, request);
  const place = queue.findIndex((other) => precedes(state, request, other));
  return { ...state, queue: queue.toSpliced(place < 0 ? queue.length : place, 0, request) };
}

/** Rule IR1: a send is one event, even if it goes to all. */
function tickAndPost(state: Node, to: readonly ProcessId[], type: 'Reply' | 'Release', { timestamp }: Request): Next {
  const clock = state.clock + 1;
  return post({ ...state, clock }, to, type, { timestamp, clock });
}

/** The algorithm needs FIFO links: a reply must not overtake an earlier request. So messages are numbered. */
function post(state: Node, to: readonly ProcessId[], type: StampedMessage['type'], stamps: Stamped): Next {
  const numberFor = (id: ProcessId) => (state.sent[id] ?? 0) + 1;
  const sent = { ...state.sent, ...Object.fromEntries(to.map((id) => [id, numberFor(id)])) };
  return [{ ...state, sent }, to.map((id) => send(id, type, { ...stamps, number: numberFor(id) }))];
}

/** Holds a message back until all earlier ones from its sender are handled, and ignores a duplicate. */
function handleInOrder(state: Node, message: StampedMessage): Next {
  const { from, payload } = message;
  const { number = 0 } = payload;
  const due = (state.handled[from] ?? 0) + 1;
  const isNumbered = (wanted: number) => (one: StampedMessage) => one.from === from && one.payload.number === wanted;
  if (number < due || state.early.some(isNumbered(number))) return [state, []];
  if (number > due) return [{ ...state, early: [...state.early, message] }, []];
  const following = state.early.find(isNumbered(due + 1));
  const early = state.early.filter((one) => one !== following);
  const outcome = handle({ ...state, early, handled: { ...state.handled, [from]: due } }, message);
  return following === undefined ? outcome : andThen(outcome, (next) => handleInOrder(next, following));
}
