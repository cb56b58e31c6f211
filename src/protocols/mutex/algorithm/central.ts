/** A coordinator grants requests in the order of their arrival: 3 messages an entry (Coulouris et al., §15.2). */
import type { ProcessId } from '../../../core/sim/define.ts';
import { send } from './messages.ts';
import { type Algorithm, countReply, isSame, type Next, type Node, type Request, requestIn, without } from './state.ts';

export const central: Algorithm = {
  title: 'Central',
  ask: (state, { timestamp }) => [state, [send(coordinatorOf(state), 'Acquire', { timestamp })]],
  receive(state, message) {
    if (message.type === 'Token') return [state, []];
    if (message.type === 'Grant') return countReply(state, message);
    const [{ queue }, request] = [state, requestIn(message)];
    if (message.type === 'Release') return setQueue(state, without(queue, request));
    return queue.some((other) => isSame(other, request)) ? [state, []] : setQueue(state, [...queue, request]);
  },
  mayEnter: ({ replies }) => replies.length > 0,
  release: (state, { timestamp }) => [state, [send(coordinatorOf(state), 'Release', { timestamp })]],
};

/** It can ask too: its messages to itself do not use the network. */
export function coordinatorOf({ id, processes }: Node): ProcessId {
  return processes.at(-1) ?? id;
}

/** The first in the queue holds the lock. */
function setQueue(state: Node, queue: readonly Request[]): Next {
  const [first] = queue;
  const isNew = first !== undefined && !isSame(first, state.queue[0]);
  return [{ ...state, queue }, isNew ? [send(first.process, 'Grant', { timestamp: first.timestamp })] : []];
}
