/** What a process knows. Its rank is the number in its name. */

import { byRank, type Effect, type Micros, MS, type ProcessId, type Reaction, rulesOver } from '../../toolkit.ts';
import { step } from './messages.ts';
import { type Input, SOURCE } from './options.ts';

export interface Node extends Pick<Input, 'id' | 'options' | 'rules' | 'delayBound'> {
  /** In the order of the ring. */
  readonly processes: readonly ProcessId[];
  /** The same processes, lowest first. */
  readonly ranked: readonly ProcessId[];
  /** It has restarted, or was down when the others started. Otherwise all know that the highest leads. */
  readonly startsLate: boolean;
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

/** A day, which is longer than any run. */
const MAX_WAIT = 86_400_000 * MS;

export function create({ id, processes, options, rules, incarnation, reading, delayBound }: Input): Node {
  const ranked = byRank(processes);
  const leader = ranked.at(-1) ?? id;
  const startsLate = incarnation > 0 || reading.monotonic > 0;
  return { id, processes, ranked, options, rules, delayBound, startsLate, leader, answers: [], passed: null, sent: 0 };
}

export const rule = rulesOver(({ rules }: Node) => rules, {
  delay: ['time', 'the longest delay of a message', ({ delayBound }) => delayBound],
  other: ['number', 'the rank of the other node'],
  candidate: ['number', 'the rank of the candidate in the message'],
  own: ['number', 'the rank of this node', (state) => rankOf(state, state.id)],
  answers: ['number', 'the nodes that have answered OK', ({ answers }) => answers.length],
  higher: ['number', 'the higher nodes', (state) => higherThan(state).length],
});

export const answerWait = rule('answer-wait', {
  says: 'It waits longer than a round trip, which takes at most two delays.',
  source: `Garcia-Molina 1982; ${SOURCE}`,
  facts: ['delay'],
  gives: 'time',
  is: 'ceil(2.5 * delay)',
});

export function waitOf(state: Node): Micros {
  return Math.min(Math.max(MS, answerWait(state)), MAX_WAIT);
}

/** From 1 for the lowest. */
export function rankOf({ ranked }: Node, id: ProcessId): number {
  return ranked.indexOf(id) + 1;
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
export function electionTime(state: Node): Micros {
  return waitOf(state) * waitsPerElection(state);
}

export function waitsPerElection({ options, processes }: Node): number {
  return options.algorithm === 'ring' ? 3 * processes.length : 2;
}
