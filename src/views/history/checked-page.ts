/** A long history is checked whole, and drawn a page at a time. */
import type { HistoryVerdict, Point } from '../../check/verdict.ts';

/** Operations: a history of more is long, and a page of it has so many. */
export const LONG = 1000;
export const PAGE = 500;

export interface CheckedPage {
  /** Index of its first operation. */
  readonly first: number;
  /** Places in the order that operations before it take. */
  readonly placed?: number;
  /** Of the whole history; its indices count from `first`. undefined: not known yet. */
  readonly verdict: HistoryVerdict | undefined;
}

/** Pages overlap, so that there is something to see on both sides of the operation. */
export function pageAround(operation: number, count: number): number {
  if (count <= LONG) return 0;
  const half = PAGE / 2;
  return Math.max(0, Math.min((Math.round(operation / half) - 1) * half, count - PAGE));
}

export function checkedPage(verdict: HistoryVerdict, first: number): CheckedPage {
  const isOn = (index: number) => index >= first && index < first + PAGE;
  const part = (order: readonly Point[]) =>
    order.filter(({ operation }) => isOn(operation)).map((point) => ({ ...point, operation: point.operation - first }));
  if (verdict.verdict === 'undecided') return { first, verdict };
  const order = verdict.verdict === 'holds' ? verdict.order : (verdict.longest[0] ?? []);
  const placed = order.filter(({ operation }) => operation < first).length;
  if (verdict.verdict === 'holds') return { first, placed, verdict: { ...verdict, order: part(verdict.order) } };
  const conflict = verdict.conflict.filter(isOn).map((index) => index - first);
  return { first, placed, verdict: { ...verdict, conflict, longest: verdict.longest.map(part) } };
}
