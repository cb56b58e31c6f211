/** Operations of clients: labelled boxes while they are few, bars where they are many. */

import { waits } from '#strings/timeline-labels.ts';
import type { Box } from '../../../core/base/geometry.ts';
import { clamp, type Point } from '../../../core/base/geometry.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import { operationText } from '../../../core/model/trace/operation-text.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import { path, rect, rounded, type Shape, text, withBackground } from '../../shapes.ts';
import { FONTS, fitted, textWidth } from '../../text.ts';
import { passesThrough } from '../../track.ts';
import type { Plane } from '../axes/plane.ts';
import { type Row, smallFont } from '../axes/rows.ts';
import { shown, xOf } from '../axes/scale.ts';
import type { Tones } from '../tones.ts';
import { type Interval, intervalsAt, intervalsIn, type KnownCalls, outcomeText } from './operations.ts';

/** The most labelled boxes in one lane. Above it, bars are drawn, at most one per two pixels. */
const MAX_BOXES = 60;
/** The most boxes in all lanes together. Above it, each lane gets an equal share. */
const MAX_TOTAL_BOXES = 120;
/** Narrower boxes have no label, px. */
const MIN_LABEL_WIDTH = 26;
/** Bars closer together than this are merged, because each subpath takes time to render, px. */
const GAP = 1;
const COLORS = { ok: 'accent', fail: 'muted', unknown: 'fault' } as const;

export interface OperationsInput extends Plane {
  readonly tones: Tones;
  /** An operation that ends later does not show how. */
  readonly until: TrueTime;
  /** The operations that end at these events are filled. */
  readonly lit?: readonly EventId[] | undefined;
  /** Labels keep clear of these, if they can. */
  readonly arrows?: readonly (readonly Point[])[];
  /** Only the operations at these events are drawn. Defaults to all. */
  readonly events?: readonly EventId[] | undefined;
}

export function drawOperations(input: OperationsInput, calls: KnownCalls): readonly Shape[] {
  const { trace, rows, scale, reached } = input;
  const { byLane } = calls;
  const chosen = input.events && intervalsAt(calls, input.events).filter((one) => one.from <= input.until);
  const { from, to } = shown(scale);
  const end = Math.min(to, reached);
  // A view beyond the computed part is empty: it does not show the operations that are still pending.
  const inView = byLane.map((own, lane) =>
    end < from
      ? []
      : (chosen?.filter((one) => trace.lane(one.invoke) === lane && one.to >= from && one.from <= end) ??
        intervalsIn(own, from, end, MAX_BOXES + 1)),
  );
  const boxed = inView.filter(({ length }) => length > 0 && length <= MAX_BOXES);
  const most = boxed.flat().length > MAX_TOTAL_BOXES ? MAX_TOTAL_BOXES / boxed.length : MAX_BOXES;
  return rows.ordered.flatMap((row) => {
    const [own, found = []] = [byLane[row.lane], inView[row.lane]];
    if (own === undefined) return [];
    const levels = chosen && found.every((one, index) => one.from >= (found[index - 1]?.to ?? 0)) ? 1 : own.rows;
    const place = (interval: Interval) => boxOf(input, interval, row, levels);
    if (found.length > most) return drawBars(input, intervalsIn(own, from, end, Infinity, 2 * scale.grain), place);
    return found.flatMap((interval, index) => {
      const next = found.slice(index + 1).find((other) => levels === 1 || other.row === interval.row);
      return drawBox(input, interval, place(interval), next === undefined ? scale.width : place(next).x);
    });
  });
}

function boxOf({ scale, reached }: Plane, interval: Interval, row: Row, lanes: number): Box {
  const from = Math.max(xOf(scale, interval.from), -12);
  const to = Math.min(xOf(scale, Math.min(interval.to, reached)), scale.width + 12);
  const height = Math.min(Math.max(2 * row.edge, 14), Math.floor((row.height - 4) / lanes) - 1);
  // They are stacked downwards where there is room, so that they cover no arrowheads.
  const top = Math.min(row.y - height / 2, row.top + row.height - lanes * (height + 1));
  const y = top + (lanes === 1 ? 0 : interval.row) * (height + 1);
  return { x: from, y, width: Math.max(to - from, 2), height };
}

function colorOf({ until }: OperationsInput, { to, operation }: Interval) {
  return to > until ? 'muted' : COLORS[operation.status];
}

/** A label that does not fit in its box stands beside it, if there is room up to `limit`. */
function drawBox(input: OperationsInput, interval: Interval, box: Box, limit: number): readonly Shape[] {
  const status = colorOf(input, interval);
  const dash = status === COLORS.unknown ? '2 4' : undefined;
  const isLit =
    status === COLORS.ok &&
    input.lit?.some(
      (id) => input.trace.at(id) === interval.to && input.trace.lane(id) === input.trace.lane(interval.invoke),
    );
  // Beside a sentence, only its own operations have colour.
  const color = status === COLORS.ok && input.lit && !isLit ? 'muted' : status;
  const outline = rect(box, Math.min(4, box.width / 2), {
    fill: isLit ? 'accent-soft' : 'surface',
    stroke: color,
    strokeWidth: isLit ? 1.5 : 1,
    dash,
  });
  if (box.height < 10) return [outline];
  const { operation } = interval;
  const words =
    interval.from > input.until
      ? ''
      : interval.to > input.until
        ? waits(operationText(operation))
        : outcomeText(operation, input.tones.outcome(operation));
  const font = box.height < 13 ? { ...FONTS.label, size: 9 } : smallFont(input.rows);
  const [left, right, y] = [Math.max(box.x, 0), Math.min(box.x + box.width, input.scale.width), box.y + box.height / 2];
  const width = textWidth(words, font) + 10;
  if (width > right - left && right + width + 4 <= limit)
    return [outline, ...withBackground(text(words, { x: right + 4, y }, font, color))];
  if (right - left < MIN_LABEL_WIDTH) return [outline];
  const tight = {
    ...font,
    size: clamp(Math.floor((font.size * (right - left)) / width), Math.min(font.size, 13), font.size),
  };
  const labelAt = (shift: number) =>
    text(
      fitted(words, tight, right - left - 6),
      { x: (left + right) / 2 + shift * Math.max(right - left - width, 0), y },
      tight,
      color,
      'middle',
    );
  const free = [0, -0.25, 0.25, -0.5, 0.5].find(
    (shift) => !input.arrows?.some((points) => passesThrough(points, labelAt(shift).box)),
  );
  return [outline, labelAt(free ?? 0)];
}

function drawBars(input: OperationsInput, found: readonly Interval[], place: (one: Interval) => Box): readonly Shape[] {
  return Object.values(COLORS).map((fill) => {
    const bars = joined(found.filter((one) => colorOf(input, one) === fill).map(place));
    const outlines = bars.map(
      ({ x, y, width, height }) => `M${rounded(x)},${y}h${rounded(width)}v${height}H${rounded(x)}z`,
    );
    return path(outlines.join(''), { fill, opacity: fill === COLORS.ok ? 0.55 : 1 });
  });
}

/** Merges touching boxes in each row. The input must be sorted by x. */
export function joined(boxes: readonly Box[]): readonly Box[] {
  const bars: Box[] = [];
  const lastOfRow = new Map<number, number>();
  for (const box of boxes) {
    const place = lastOfRow.get(box.y) ?? -1;
    const last = bars[place];
    if (last === undefined || box.x >= last.x + last.width + GAP) lastOfRow.set(box.y, bars.push(box) - 1);
    else bars[place] = { ...last, width: Math.max(last.width, box.x + box.width - last.x) };
  }
  return bars;
}
