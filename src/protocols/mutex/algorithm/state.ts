/** What a process knows, and the rules that the algorithms share. */

import { byRank } from '../../../core/base/rank.ts';
import type { ProcessId, Reaction } from '../../../core/sim/define.ts';
import { type Message, type StampedMessage, step } from './messages.ts';
import type { Input, Options } from './options.ts';

export interface Request {
  readonly process: ProcessId;
  readonly timestamp: number;
}

export interface Node {
  readonly id: ProcessId;
  readonly processes: readonly ProcessId[];
  /** The same processes, lowest number first. */
  readonly ranked: readonly ProcessId[];
  readonly options: Options;
  readonly flaws: readonly string[];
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

export function create({ id, processes, options, flaws, incarnation }: Input): Node {
  const makesToken = incarnation === 0 || flaws.includes('second-token');
  return {
    ...{ id, processes, options, flaws, wishes: options.entries, clock: 0, timestamp: null, replies: [], queue: [] },
    ranked: byRank(processes),
    hasToken: options.algorithm === 'token-ring' && id === processes.at(-1) && makesToken,
    ...{ sent: {}, handled: {}, early: [] },
  };
}

/** The textbooks have no crashes. With this on disk, a restart can block the others, but never lets two in. */
export function storage({ clock, queue, sent, handled, early, flaws }: Node): Partial<Node> {
  return { clock, sent, handled, early, queue: flaws.includes('forget-queue') ? [] : queue };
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

/** Lamport's total order: by timestamp, then by process. Negative if `one` goes first. */
export function compare({ ranked, flaws }: Node, one: Request, other: Request): number {
  const tieBreak = ranked.indexOf(one.process) - ranked.indexOf(other.process);
  return one.timestamp - other.timestamp || (flaws.includes('no-tie-break') ? 0 : tieBreak);
}

/** A process that has seen a request stamps its own next one later. */
export function see(state: Node, { process, timestamp }: Request): Next {
  const tie = timestamp === state.timestamp ? [step('tie', { other: process, timestamp })] : [];
  return [{ ...state, clock: Math.max(state.clock, timestamp) }, tie];
}

export function countReply(state: Node, { from, payload }: StampedMessage): Next {
  if (payload.timestamp !== state.timestamp) return [state, []];
  return [{ ...state, replies: state.processes.filter((id) => id === from || state.replies.includes(id)) }, []];
}

export function missingReplies(state: Node): readonly ProcessId[] {
  return othersOf(state).filter((id) => !state.replies.includes(id));
}
