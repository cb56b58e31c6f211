/** A coordinator grants requests in the order of their arrival: 3 messages an entry (Coulouris et al., §15.2). */
import type { Effect, ProcessId } from '../../toolkit.ts';
import { send } from './messages.ts';
import { SOURCE } from './options.ts';
import {
  type Algorithm,
  countReply,
  isSame,
  type Next,
  type Node,
  type Request,
  requestIn,
  rule,
  without,
} from './state.ts';

export const central: Algorithm = {
  title: 'Central',
  ask: (state, { timestamp }) => [state, [send(coordinatorOf(state), 'Acquire', { timestamp })]],
  receive(state, message) {
    if (message.type === 'Token') return [state, []];
    if (message.type === 'Grant') return countReply(state, message);
    return (message.type === 'Release' ? dequeue : enqueue)(state, requestIn(message));
  },
  mayEnter: ({ replies }) => replies.length > 0,
  release: (state, { timestamp }) => [state, [send(coordinatorOf(state), 'Release', { timestamp })]],
};

/** It can ask too: its messages to itself do not use the network. */
export function coordinatorOf({ id, processes }: Node): ProcessId {
  return processes.at(-1) ?? id;
}

export const grants = rule('grants', {
  says: 'It grants the request at once if the queue is empty.',
  source: SOURCE,
  facts: ['queued'],
  is: 'queued = 0',
});

/** The first in the queue holds the lock. */
function enqueue(state: Node, request: Request): Next {
  const { queue } = state;
  if (queue.some((other) => isSame(other, request))) return [state, []];
  return [{ ...state, queue: [...queue, request] }, grants(state, { queued: queue.length }) ? [grant(request)] : []];
}

function dequeue(state: Node, request: Request): Next {
  const queue = without(state.queue, request);
  return [{ ...state, queue }, queue[0] && !isSame(queue[0], state.queue[0]) ? [grant(queue[0])] : []];
}

function grant({ process, timestamp }: Request): Effect {
  return send(process, 'Grant', { timestamp });
}
