/** A reply is a permission, and is deferred while one's own request goes first: 2(n−1) messages an entry. */
import { andThen } from '../../toolkit.ts';
import { send, step } from './messages.ts';
import {
  type Algorithm,
  countReply,
  isPermitted,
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

export const newClock = rule('new-clock', {
  says: 'The node keeps the highest timestamp, so that its next request is later than this one.',
  source: 'Ricart, Agrawala 1981',
  facts: ['clock', 'stamp'],
  gives: 'number',
  is: 'max(clock, stamp)',
});

export const ricartAgrawala: Algorithm = {
  title: 'Ricart-Agrawala',
  ask: (state, { timestamp }) => [state, othersOf(state).map((to) => send(to, 'Request', { timestamp }))],
  receive(state, message) {
    if (message.type === 'Token') return [state, []];
    if (message.type === 'Reply') return countReply(state, message);
    const request = requestIn(message);
    const clock = Math.max(0, newClock(state, { clock: state.clock, stamp: request.timestamp }));
    return andThen(noteTie({ ...state, clock }, request), (next) => replyOrDefer(next, request));
  },
  mayEnter: isPermitted,
  release: (state) => [
    { ...state, queue: [] },
    state.queue.map(({ process, timestamp }) => send(process, 'Reply', { timestamp })),
  ],
};

/** Being inside needs no rule of its own: all have replied to that request, so their new ones are later. */
function replyOrDefer(state: Node, request: Request): Next {
  const own = ownRequest(state);
  const { process, timestamp } = request;
  if (own === undefined || !precedes(state, own, request)) return [state, [send(process, 'Reply', { timestamp })]];
  return [{ ...state, queue: [...without(state.queue, request), request] }, [step('defer', { to: process })]];
}
