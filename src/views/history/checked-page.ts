/** A long history is checked whole, and drawn a page at a time. */
import type { HistoryVerdict, Point } from '../../check/verdict.ts';

/** Operations. */
export const PAGE = 1000;

export interface CheckedPage {
  /** Index of its first operation. */
  readonly first: number;
  /** Of the whole history; its indices count from `first`. undefined: not known yet. */
  readonly verdict: HistoryVerdict | undefined;
}

/** Pages overlap, so that there is something to see on both sides of the operation. */
export function pageAround(operation: number, count: number): number {
  const half = PAGE / 2;
  return Math.max(0, Math.min((Math.round(operation / half) - 1) * half, count - PAGE));
}

/** The page that begins at `wanted`, or the one with the violation. */
export function checkedPage(verdict: HistoryVerdict, count: number, wanted: number): CheckedPage {
  const first = verdict.verdict === 'violated' ? pageAround(verdict.conflict.at(-1) ?? 0, count) : wanted;
  const isOn = (index: number) => index >= first && index < first + PAGE;
  const part = (order: readonly Point[]) =>
    order.filter(({ operation }) => isOn(operation)).map((point) => ({ ...point, operation: point.operation - first }));
  if (verdict.verdict === 'undecided') return { first, verdict };
  if (verdict.verdict === 'holds') return { first, verdict: { ...verdict, order: part(verdict.order) } };
  const conflict = verdict.conflict.filter(isOn).map((index) => index - first);
  return { first, verdict: { ...verdict, conflict, longest: verdict.longest.map(part) } };
}
