/** A long history is checked whole, and drawn a page at a time. */
import type { HistoryVerdict } from '../../check/verdict.ts';
import { type Excerpt, type PartVerdict, partOf } from './history-part.ts';

/** Operations: a history of more is long, and a page of it has so many. */
export const LONG = 1000;
export const PAGE = 500;

export interface CheckedPage extends PartVerdict {
  /** Index of its first operation. */
  readonly first: number;
  /** The violation, on whichever pages its operations are. */
  readonly excerpt?: Excerpt | undefined;
}

/** Pages overlap, so that there is something to see on both sides of the operation. */
export function pageAround(operation: number, count: number): number {
  if (count <= LONG) return 0;
  const half = PAGE / 2;
  return Math.max(0, Math.min((Math.round(operation / half) - 1) * half, count - PAGE));
}

export function checkedPage(verdict: HistoryVerdict, first: number): CheckedPage {
  const indices = Array.from({ length: PAGE }, (_, offset) => first + offset);
  return { first, ...partOf(verdict, indices) };
}
