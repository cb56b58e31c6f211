/** Restricts a history and its verdict to some operations: one page, or an excerpt that shows a violation. */

import type { HistoryOperation } from '../../core/check/recorded-history.ts';
import type { HistoryVerdict, Point } from '../../core/check/verdict.ts';

export interface PartVerdict {
  /** Its indices are relative to the part. Undefined until the check finishes. */
  readonly verdict: HistoryVerdict | undefined;
  /** Each point's position in the full order, from 1. Undefined if the order is complete. */
  readonly places?: readonly number[] | undefined;
}

export interface Excerpt extends PartVerdict {
  /** The index in the full history of each of `operations`. */
  readonly indices: readonly number[];
  readonly operations: readonly HistoryOperation[];
}

/** In a longer history a conflict is hard to see, so an excerpt is drawn. */
export const MOST_OPERATIONS = 30;
/** How many operations to show from the end of the longest order, and before the conflict. All must fit on a screen. */
const [LAST, LEADING] = [3, 2];

/** The conflict, the write of the offending value, and the end of the longest order. Undefined without a conflict. */
export function excerptOf(
  operations: readonly HistoryOperation[],
  verdict: HistoryVerdict | undefined,
): Excerpt | undefined {
  if (verdict?.verdict !== 'violated') return undefined;
  const culprit = operations[verdict.conflict.at(-1) ?? -1];
  if (culprit === undefined) return undefined;
  const order = orderOf(verdict).map(({ operation }) => operation);
  const partner = Math.max(0, order.indexOf(verdict.conflict[0] ?? -1));
  const leading = order.slice(Math.max(0, partner - LEADING), partner);
  const source = order.filter((index) => wroteValueOf(operations[index], culprit)).slice(-1);
  const indices = [...new Set([...verdict.conflict, ...source, ...leading, ...order.slice(-LAST)])];
  return { indices, operations: indices.flatMap((index) => operations[index] ?? []), ...partOf(verdict, indices) };
}

export function partOf(verdict: HistoryVerdict, indices: readonly number[]): PartVerdict {
  if (verdict.verdict === 'undecided') return { verdict };
  const within = new Map(indices.map((index, place) => [index, place]));
  const order: Point[] = [];
  const places: number[] = [];
  orderOf(verdict).forEach(({ operation: index, at }, place) => {
    const operation = within.get(index);
    if (operation === undefined) return;
    order.push({ operation, at });
    places.push(place + 1);
  });
  if (verdict.verdict === 'holds') return { places, verdict: { ...verdict, order } };
  const conflict = verdict.conflict.flatMap((index) => within.get(index) ?? []);
  return { places, verdict: { ...verdict, conflict, longest: [order] } };
}

/** The order that explains the history, or the longest that explains a part of it. */
export function orderOf(verdict: HistoryVerdict | undefined): readonly Point[] {
  if (verdict?.verdict === 'holds') return verdict.order;
  return verdict?.verdict === 'violated' ? (verdict.longest[0] ?? []) : [];
}

function wroteValueOf(change: HistoryOperation | undefined, { op, key, expected, result }: HistoryOperation): boolean {
  const seen = op === 'cas' ? expected : result;
  if (change?.value === undefined || change.key !== key || change.result === false || typeof seen !== 'string')
    return false;
  return change.op === 'append' ? seen.endsWith(change.value) : seen === change.value;
}
