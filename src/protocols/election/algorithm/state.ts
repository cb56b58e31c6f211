/** What a process knows. Its rank is the number in its name. */

import { byRank } from '../../../core/base/rank.ts';
import { type Effect, type Micros, MS, type ProcessId, type Reaction } from '../../../core/sim/define.ts';
import { step } from './messages.ts';
import type { Input, Options } from './options.ts';

export interface Node {
  readonly id: ProcessId;
  /** In the order of the ring. */
  readonly processes: readonly ProcessId[];
  /** The same processes, lowest first. */
  readonly ranked: readonly ProcessId[];
  readonly options: Options;
  /** It has restarted, or was down when the others started. Otherwise all know that the highest leads. */
  readonly startsLate: boolean;
  /** How long it waits for an answer. */
  readonly wait: Micros;
  /** Null during an election. */
  readonly leader: ProcessId | null;
  /** Bully: the higher processes that have answered in this election. */
  readonly answers: readonly ProcessId[];
  /** Ring: the candidate that it passed on last in this election. */
  readonly passed: ProcessId | null;
  /** The messages of elections that it has sent. No rule reads this: it is for the figure. */
  readonly sent: number;
}

export type Next = Reaction<Node>;

export function create({ id, processes, options, flaws, incarnation, reading, delayBound }: Input): Node {
  // A round trip takes at most two delays.
  const wait = Math.max(MS, Math.ceil(delayBound * (flaws.includes('wait-too-short') ? 1.25 : 2.5)));
  const ranked = byRank(processes);
  const leader = ranked.at(-1) ?? id;
  const startsLate = incarnation > 0 || reading.monotonic > 0;
  return { id, processes, ranked, options, startsLate, wait, leader, answers: [], passed: null, sent: 0 };
}

export function higherThan({ id, ranked }: Node): readonly ProcessId[] {
  return ranked.slice(ranked.indexOf(id) + 1);
}

export function withLeader(state: Node, leader: ProcessId | null): Node {
  return { ...state, leader, answers: [], passed: null };
}

export function follow(state: Node, leader: ProcessId): Next {
  return [withLeader(state, leader), [step('follow', { leader })]];
}

export function counted(state: Node, sends: readonly Effect[]): Next {
  return [{ ...state, sent: state.sent + sends.length }, sends];
}

/** The longest that an election without further crashes takes. A hop of the ring takes at most one wait. */
export function electionTime({ options, processes, wait }: Node): Micros {
  return wait * (options.algorithm === 'ring' ? 3 * processes.length : 2);
}
