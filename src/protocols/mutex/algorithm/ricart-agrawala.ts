/** A reply is a permission, and is deferred while one's own request goes first: 2(n−1) messages an entry. */
import { andThen } from '../../../core/sim/define.ts';
import { send, step } from './messages.ts';
import {
  type Algorithm,
  compare,
  countReply,
  missingReplies,
  type Next,
  type Node,
  othersOf,
  ownRequest,
  type Request,
  requestIn,
  see,
  without,
} from './state.ts';

export const ricartAgrawala: Algorithm = {
  title: 'Ricart-Agrawala',
  ask: (state, { timestamp }) => [state, othersOf(state).map((to) => send(to, 'Request', { timestamp }))],
  receive(state, message) {
    if (message.type === 'Token') return [state, []];
    if (message.type === 'Reply') return countReply(state, message);
    const request = requestIn(message);
    return andThen(see(state, request), (next) => replyOrDefer(next, request));
  },
  mayEnter: (state) => missingReplies(state).length === 0,
  release: (state) => [
    { ...state, queue: [] },
    state.queue.map(({ process, timestamp }) => send(process, 'Reply', { timestamp })),
  ],
};

/** Being inside needs no rule of its own: all have replied to that request, so their new ones are later. */
function replyOrDefer(state: Node, request: Request): Next {
  const [own, { process, timestamp }] = [ownRequest(state), request];
  if (own === undefined || compare(state, own, request) >= 0) return [state, [send(process, 'Reply', { timestamp })]];
  return [{ ...state, queue: [...without(state.queue, request), request] }, [step('defer', { to: process })]];
}
