/** What a process knows, and the rules that the algorithms share. */

import { byRank, type ProcessId, type Reaction, rulesOver } from '../../toolkit.ts';
import { type Message, type StampedMessage, step } from './messages.ts';
import { type Input, OUR_RULE } from './options.ts';

export interface Request {
  readonly process: ProcessId;
  readonly timestamp: number;
}

export interface Node extends Pick<Input, 'id' | 'processes' | 'options' | 'rules'> {
  /** The processes, lowest number first. */
  readonly ranked: readonly ProcessId[];
  /** How many entries it has still to ask for. */
  readonly wishes: number;
  /** Lamport: its logical clock. Otherwise the highest timestamp that it has seen or used (Ricart, Agrawala 1981). */
  readonly clock: number;
  /** The timestamp of its own request, while it waits or is inside. */
  readonly timestamp: number | null;
  /** Who has granted that request or replied to it, in the order of `processes`. */
  readonly replies: readonly ProcessId[];
  /** The coordinator's and Lamport's queue, or the requests that Ricart-Agrawala has deferred. */
  readonly queue: readonly Request[];
  readonly hasToken: boolean;
  /** Lamport and token ring: by process, the number of the last message sent and handled. Lamport holds some back. */
  readonly sent: Readonly<Record<ProcessId, number>>;
  readonly handled: Readonly<Record<ProcessId, number>>;
  readonly early: readonly StampedMessage[];
}

export type Next = Reaction<Node>;

/** What the algorithms differ in. `ask` and `release` get the process's own request. */
export interface Algorithm {
  readonly title: string;
  ask(state: Node, own: Request): Next;
  receive(state: Node, message: Message): Next;
  mayEnter(state: Node): boolean;
  release(state: Node, own: Request): Next;
}

export const rule = rulesOver(({ rules }: Pick<Node, 'rules'>) => rules, {
  stamp: ['number', 'the timestamp of the request'],
  rank: ['number', 'the rank of its node'],
  otherStamp: ['number', 'the timestamp of the other request'],
  otherRank: ['number', 'the rank of the other node'],
  clock: ['number', 'the highest timestamp that this node has seen'],
  replies: ['number', 'the replies to its request'],
  others: ['number', 'the other nodes'],
  queued: ['number', 'the requests in the queue'],
});

export const oneToken = rule('one-token', {
  says: 'Token ring: a restart makes no new token.',
  source: OUR_RULE,
  is: 'true',
});

export function create({ id, processes, options, rules, incarnation }: Input): Node {
  const isMaker = options.algorithm === 'token-ring' && id === processes.at(-1);
  return {
    ...{ id, processes, options, rules, wishes: options.entries, clock: 0, timestamp: null, replies: [], queue: [] },
    ranked: byRank(processes),
    hasToken: isMaker && (incarnation === 0 || !oneToken({ rules })),
    ...{ sent: {}, handled: {}, early: [] },
  };
}

export const keepsQueue = rule('keeps-queue', {
  says: 'The queue of requests stays on disk.',
  source: OUR_RULE,
  is: 'true',
});

/** The textbooks have no crashes. With this on disk, a restart can block the others, but never lets two in. */
export function storage(state: Node): Partial<Node> {
  const { clock, queue, sent, handled, early } = state;
  return { clock, sent, handled, early, queue: keepsQueue(state) ? queue : [] };
}

export function othersOf({ id, processes }: Node): readonly ProcessId[] {
  return processes.filter((process) => process !== id);
}

export function ownRequest({ id, timestamp }: Node): Request | undefined {
  return timestamp === null ? undefined : { process: id, timestamp };
}

export function requestIn({ from, payload }: StampedMessage): Request {
  return { process: from, timestamp: payload.timestamp };
}

export function isSame(one: Request, other: Request | undefined): boolean {
  return one.process === other?.process && one.timestamp === other.timestamp;
}

export function without(queue: readonly Request[], request: Request): readonly Request[] {
  return queue.filter((other) => !isSame(other, request));
}

export const goesFirst = rule('goes-first', {
  says: 'Of two requests, the lower timestamp goes first. With equal timestamps, the lower node does.',
  source: 'Lamport 1978; Ricart, Agrawala 1981',
  facts: ['stamp', 'rank', 'otherStamp', 'otherRank'],
  is: 'stamp < otherStamp or stamp = otherStamp and rank < otherRank',
});

export function precedes(state: Node, one: Request, other: Request): boolean {
  const rank = state.ranked.indexOf(one.process) + 1;
  const otherRank = state.ranked.indexOf(other.process) + 1;
  return goesFirst(state, { stamp: one.timestamp, rank, otherStamp: other.timestamp, otherRank });
}

export function noteTie(state: Node, { process, timestamp }: Request): Next {
  return [state, timestamp === state.timestamp ? [step('tie', { other: process, timestamp })] : []];
}

export const hasReplies = rule('has-replies', {
  says: 'To enter, it needs a reply from every other node.',
  source: 'Lamport 1978; Ricart, Agrawala 1981',
  facts: ['replies', 'others'],
  is: 'replies = others',
});

/** The rule is asked from the first reply on. */
export function isPermitted(state: Node): boolean {
  const replies = state.replies.length;
  return replies > 0 && hasReplies(state, { replies, others: state.processes.length - 1 });
}

export function countReply(state: Node, { from, payload }: StampedMessage): Next {
  if (payload.timestamp !== state.timestamp) return [state, []];
  return [{ ...state, replies: state.processes.filter((id) => id === from || state.replies.includes(id)) }, []];
}

export function missingReplies(state: Node): readonly ProcessId[] {
  return othersOf(state).filter((id) => !state.replies.includes(id));
}
