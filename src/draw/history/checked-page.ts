/** A long history is checked whole, and drawn a page at a time. */
import type { Pieces } from '../../core/base/pieces.ts';
import { beginCheck, outOfBudget } from '../../core/check/check-history.ts';
import type { HistoryVerdict } from '../../core/check/verdict.ts';
import type { EarlierWrite, Operation } from '../../core/model/trace/trace-event.ts';
import { type Excerpt, type PartVerdict, partOf } from './history-part.ts';

/** A history of more than `LONG` operations is drawn in pages of `PAGE`. */
export const LONG = 1000;
export const PAGE = 500;

/** Characters of results that can be compared within a frame. Appends make each result as long as the run. */
const CHARACTERS = 2_000_000;

/** Whether the history is too large to check on the main thread. */
export function isHeavy(operations: readonly Operation[]): boolean {
  return (
    operations.length > LONG || operations.reduce((sum, { result }) => sum + String(result).length, 0) > CHARACTERS
  );
}

export interface CheckedPage extends PartVerdict {
  /** Index of its first operation. */
  readonly first: number;
  /** The violation, on whichever pages its operations are. */
  readonly excerpt?: Excerpt | undefined;
}

/** The first index of the page for `operation`. Pages overlap, so that it has context on both sides. */
export function pageAround(operation: number, count: number): number {
  if (count <= LONG) return 0;
  const half = PAGE / 2;
  return Math.max(0, Math.min((Math.round(operation / half) - 1) * half, count - PAGE));
}

export function checkedPage(verdict: HistoryVerdict, first: number): CheckedPage {
  const indices = Array.from({ length: PAGE }, (_, offset) => first + offset);
  return { first, ...partOf(verdict, indices) };
}

/** The limit of the search on the main thread, which is repeated after every change of the run. */
const STEPS = 60_000;
/** With long values a step takes a fifth of a millisecond. */
const STEPS_PER_YIELD = 20;

export function* quickCheck(
  operations: readonly Operation[],
  earlier?: readonly EarlierWrite[],
): Pieces<HistoryVerdict> {
  const check = beginCheck(operations, 'linearizable', null, earlier);
  while (check.steps < STEPS) {
    yield;
    const verdict = check.advance(STEPS_PER_YIELD);
    if (verdict !== undefined) return verdict;
  }
  return outOfBudget(check);
}
