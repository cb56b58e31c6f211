/** Lays out a history: a lane per client, a box per operation, and a tick at each linearization point. */

import { present } from '../../core/base/assert.ts';
import type { HistoryOperation } from '../../core/check/recorded-history.ts';
import type { Point } from '../../core/check/verdict.ts';
import { spreadPoints } from '../diagram/space-time/spread-points.ts';
import { stacker } from '../timeline/lanes/stacker.ts';

export interface Box {
  /** Index into the history. */
  readonly index: number;
  readonly operation: HistoryOperation;
  readonly lane: number;
  /** The row within the lane, from 0. Overlapping operations of one client get separate rows. */
  readonly row: number;
  /** In the history's own unit of time. */
  readonly from: number;
  readonly to: number;
  /** Where the next box of its row begins; Infinity: there is none. */
  readonly next: number;
}

export interface Tick {
  readonly index: number;
  /** Place in the order, from 1. */
  readonly place: number;
  readonly at: number;
}

export interface HistoryLayout {
  readonly clients: readonly string[];
  /** Rows of each lane. */
  readonly rows: readonly number[];
  /** In order of invocation. */
  readonly boxes: readonly Box[];
  readonly start: number;
  readonly end: number;
  /** The times from `start` to `end` that are evenly spaced on the axis. */
  readonly moments: readonly number[];
}

/** Rows drawn in one lane; more share the last one. */
const MAX_ROWS = 4;

/** An excerpt orders its lanes by first appearance, and spaces calls and responses evenly regardless of time. */
export function layoutOf(operations: readonly HistoryOperation[], isExcerpt = false): HistoryLayout {
  const clients = [...new Set(operations.map(({ client }) => client))];
  if (!isExcerpt) clients.sort(byName);
  const start = operations.reduce((least, { invoke }) => Math.min(least, invoke), Number.POSITIVE_INFINITY);
  const last = operations.reduce((most, one) => Math.max(most, one.return ?? one.invoke), Number.NEGATIVE_INFINITY);
  if (operations.length === 0) return { clients, rows: [], boxes: [], start: 0, end: 1, moments: [0, 1] };
  // Leave space after the last response. Unanswered operations extend to this end.
  const end = last + Math.max(1, (last - start) * 0.04);
  const laneOf = new Map(clients.map((client, lane) => [client, lane]));
  const rows = clients.map(() => 1);
  const stackers = clients.map(() => stacker(MAX_ROWS));
  const boxes = operations
    .map((operation, index) => ({ operation, index }))
    .sort((a, b) => a.operation.invoke - b.operation.invoke || a.index - b.index)
    .map(({ operation, index }): Omit<Box, 'next'> => {
      const lane = present(laneOf.get(operation.client), 'lane for the client');
      // An unanswered operation occupies its row until the end.
      const to = operation.return ?? end;
      const row = stackers[lane]?.(operation.invoke, to) ?? 0;
      rows[lane] = Math.max(rows[lane] ?? 1, row + 1);
      return { index, operation, lane, row, from: operation.invoke, to };
    });
  const between = isExcerpt ? boxes.flatMap(({ from, to }) => [from, to]) : [];
  const moments = [...new Set([start, ...between, end])].sort((a, b) => a - b);
  return { clients, rows, boxes: withNext(boxes), start, end, moments };
}

function withNext(boxes: readonly Omit<Box, 'next'>[]): readonly Box[] {
  const begins = new Map<string, number>();
  return boxes
    .toReversed()
    .map((box): Box => {
      const row = `${box.lane}/${box.row}`;
      const next = begins.get(row) ?? Number.POSITIVE_INFINITY;
      begins.set(row, box.from);
      return { ...box, next };
    })
    .toReversed();
}

export function ticksOf(
  order: readonly Point[],
  operations: readonly HistoryOperation[],
  end: number,
): readonly Tick[] {
  const points = spreadPoints(
    order.map(({ operation, at }) => ({ from: at, to: Math.max(at, operations[operation]?.return ?? end) })),
  );
  return order.map(({ operation, at }, place) => ({ index: operation, place: place + 1, at: points[place] ?? at }));
}

/** The boxes visible in [from, to]. If there are more than `most`, returns an even sample plus those in `kept`. */
export function boxesIn(
  layout: HistoryLayout,
  from: number,
  to: number,
  most: number,
  kept: ReadonlySet<number>,
): readonly Box[] {
  const touching = layout.boxes.filter((box) => box.to >= from && box.from <= to);
  const covered = coveredBefore(touching, from);
  const boxes = touching.filter((box) => !covered.has(box) || kept.has(box.index));
  const every = Math.ceil(boxes.length / most);
  return boxes.filter(({ index }) => index % every === 0 || kept.has(index));
}

/** The boxes hidden from `at` on by a later box in their row. Hundreds of unanswered operations can pile up. */
function coveredBefore(boxes: readonly Box[], at: number): ReadonlySet<Box> {
  const covered = new Set<Box>();
  const reach = new Map<number, number>();
  for (const box of boxes.filter(({ from }) => from <= at).reverse()) {
    const row = box.lane * MAX_ROWS + box.row;
    if (box.to <= (reach.get(row) ?? Number.NEGATIVE_INFINITY)) covered.add(box);
    else reach.set(row, box.to);
  }
  return covered;
}

/** A common multiple of the lengths of all dash patterns, px. */
const DASHES = 35;

/**
 * Clips a box to the area near the view, px. Browsers compute every dash of an outline, which takes seconds for
 * hundreds of long unanswered operations. Clipping by whole dash patterns keeps the dashes in place.
 */
export function nearView(
  left: number,
  right: number,
  view: { readonly left: number; readonly width: number },
): readonly [left: number, right: number] {
  const cut = (beyond: number) => Math.max(0, Math.floor((beyond - view.width / 2) / DASHES)) * DASHES;
  return [left + cut(view.left - left), right - cut(right - view.left - view.width)];
}

/** Natural order: `C2` before `C10`. Avoids `Intl.Collator`, whose first use blocks the page for 20 ms. */
function byName(a: string, b: string): number {
  const padded = (name: string) => name.toLowerCase().replace(/\d+/g, (digits) => digits.padStart(20, '0'));
  return Number(padded(a) > padded(b)) - Number(padded(a) < padded(b));
}
