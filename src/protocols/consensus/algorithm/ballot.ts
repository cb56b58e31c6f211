/** Ballots and their order. Multi-Paxos uses them too. */

import { compareNames, type ProcessId } from '../../toolkit.ts';

/** Numbers of attempts: no two proposers share one, for equal rounds are put in order by name. */
export type Ballot = { readonly round: number; readonly process: ProcessId };

/** Negative: a comes before b. */
export function compareBallots(a: Ballot, b: Ballot): number {
  return a.round - b.round || compareNames(a.process, b.process);
}

export function isBelow(a: Ballot, b: Ballot | null): boolean {
  return b !== null && compareBallots(a, b) < 0;
}

export function isSame(a: Ballot | null, b: Ballot | null): boolean {
  return a !== null && b !== null && compareBallots(a, b) === 0;
}

/** `2.P1`: round 2 of P1. */
export function ballotText({ round, process }: Ballot): string {
  return `${round}.${process}`;
}
