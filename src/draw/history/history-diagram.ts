/** A checked history as a plain diagram, for files: a bar for each operation, with the verdict above them. */

import { sort } from 'd3';
import * as strings from '#strings/history.ts';
import type { HistoryOperation } from '../../core/check/recorded-history.ts';
import type { HistoryVerdict } from '../../core/check/verdict.ts';
import type { Content, Dot } from '../diagram/space-time/content.ts';
import { drawLayout } from '../diagram/space-time/draw-layout.ts';
import { layOut } from '../diagram/space-time/layout.ts';
import type { Drawing } from '../drawing.ts';
import { excerptOf, MOST_OPERATIONS, orderOf, partOf } from './history-part.ts';
import { layoutOf } from './layout.ts';
import { wordsFor } from './operation-words.ts';

const STATUS_WORDS = { unknown: strings.withoutAnswer, fail: strings.hasFailed };

export function historyDiagram(all: readonly HistoryOperation[], verdict: HistoryVerdict): Drawing {
  const excerpt = all.length > MOST_OPERATIONS ? excerptOf(all, verdict) : undefined;
  const indices = excerpt?.indices ?? sort(all.keys(), (index) => all[index]?.invoke).slice(0, MOST_OPERATIONS);
  const note = excerpt
    ? strings.excerptShown(indices.length, all.length)
    : strings.operationsShown(1, indices.length, all.length);
  const title = indices.length < all.length ? `${verdict.message} ${note}` : verdict.message;
  const operations = indices.flatMap((index) => all[index] ?? []);
  return {
    ...drawLayout(layOut({ ...historyContent(operations, partOf(verdict, indices).verdict), title })),
    words: title,
  };
}

/** An operation without an answer may take effect at any later time, so its bar goes on to the end. */
export function historyContent(operations: readonly HistoryOperation[], verdict: HistoryVerdict | undefined): Content {
  const times = operations.flatMap((one) => [one.invoke, one.return ?? one.invoke]);
  const span = { from: Math.min(...times), to: Math.max(...times) + 1 };
  const open = operations.map((one) => (one.status === 'unknown' ? { ...one, return: null } : one));
  const { boxes, clients, rows } = layoutOf(open, false);
  const lanes = clients.flatMap((text, lane) => Array.from({ length: rows[lane] ?? 1 }, () => ({ text })));
  const words = wordsFor(operations);
  const ends = sort(
    boxes.flatMap(({ operation, index, lane, row }) => {
      const place = { index, lane: rows.slice(0, lane).reduce((sum, count) => sum + count, row) };
      return [
        { ...place, operation, at: operation.invoke },
        { ...place, operation: undefined, at: operation.return ?? span.to },
      ];
    }),
    ({ at }) => at,
  );
  const dots = ends.map(({ operation, index, lane, at }, event): Dot => {
    if (operation === undefined) return { lane, at, event };
    const text = operation.status === 'ok' ? words(operation) : STATUS_WORDS[operation.status](words(operation));
    return { lane, at, event, words: { text }, barTo: ends.findLastIndex((end) => end.index === index) };
  });
  const dotsOf = (indices: readonly number[]) => indices.map((index) => ends.findIndex((end) => end.index === index));
  const order = verdict?.verdict === 'holds' ? orderOf(verdict) : [];
  // An order that ignores real time (sequential consistency) cannot be drawn on a time axis.
  const isInTime = order.every(
    ({ operation, at }) => at >= (open[operation]?.invoke ?? 0) && at <= (open[operation]?.return ?? at),
  );
  return {
    ...{ lanes, dots, span, arrows: [], outages: [] },
    order: {
      points: isInTime ? dotsOf(order.map(({ operation }) => operation)) : [],
      conflict: verdict?.verdict === 'violated' ? dotsOf(verdict.conflict) : [],
    },
  };
}
