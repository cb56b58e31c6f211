/** Operations of clients: labelled boxes while they are few, bars where they are many. */
import type { Box } from '../../core/base/geometry.ts';
import type { TrueTime } from '../../core/sim/scenario.ts';
import { path, rect, rounded, type Shape, text, withBackground } from '../shapes.ts';
import { FONTS, fitted, textWidth } from '../text.ts';
import type { Plane } from './change.ts';
import { type Interval, intervalsIn, type KnownCalls, outcomeText } from './operations.ts';
import type { Row } from './rows.ts';
import { shown, xOf } from './scale.ts';
import type { Tones } from './tones.ts';

/** The most labelled boxes in one lane. Above it, bars are drawn, at most one per two pixels. */
const MOST_BOXES = 60;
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
}

export function drawOperations(input: OperationsInput, { byLane }: KnownCalls): readonly Shape[] {
  const { rows, scale, reached } = input;
  const { from, to } = shown(scale);
  const end = Math.min(to, reached);
  // A view beyond the computed part is empty: it does not show the operations that are still pending.
  const inView = byLane.map((own) => (end < from ? [] : intervalsIn(own, from, end, MOST_BOXES + 1)));
  const boxed = inView.filter(({ length }) => length > 0 && length <= MOST_BOXES);
  const most = boxed.flat().length > MAX_TOTAL_BOXES ? MAX_TOTAL_BOXES / boxed.length : MOST_BOXES;
  return rows.rows.flatMap((row) => {
    const [own, found = []] = [byLane[row.lane], inView[row.lane]];
    if (own === undefined) return [];
    const place = (interval: Interval) => boxOf(input, interval, row, own.rows);
    if (found.length > most) return drawBars(input, intervalsIn(own, from, end, Infinity, 2 * scale.grain), place);
    return found.flatMap((interval, index) => {
      const next = found.slice(index + 1).find((other) => other.row === interval.row);
      return drawBox(input, interval, place(interval), next === undefined ? scale.width : place(next).x);
    });
  });
}

function boxOf({ scale, reached }: Plane, interval: Interval, row: Row, lanes: number): Box {
  const from = Math.max(xOf(scale, interval.from), -12);
  const to = Math.min(xOf(scale, Math.min(interval.to, reached)), scale.width + 12);
  const height = lanes === 1 ? 18 : Math.floor((row.height - 4) / lanes) - 1;
  const y = lanes === 1 ? row.y - 9 : row.top + 2 + interval.row * (height + 1);
  return { x: from, y, width: Math.max(to - from, 2), height };
}

function colorOf({ until }: OperationsInput, { to, operation }: Interval) {
  return to > until ? 'muted' : COLORS[operation.status];
}

/** A label that does not fit in its box stands beside it, if there is room up to `limit`. */
function drawBox(input: OperationsInput, interval: Interval, box: Box, limit: number): readonly Shape[] {
  const color = colorOf(input, interval);
  const dash = color === COLORS.unknown ? '2 4' : undefined;
  const outline = rect(box, Math.min(4, box.width / 2), { fill: 'surface', stroke: color, strokeWidth: 1, dash });
  if (box.height < 10) return [outline];
  const operation = interval.to > input.until ? undefined : interval.operation;
  const words = operation === undefined ? '' : outcomeText(operation, input.tones.outcome(operation));
  const font = { ...FONTS.label, size: box.height < 13 ? 9 : Math.min(input.rows.wordSize, 13) };
  const [left, right, y] = [Math.max(box.x, 0), Math.min(box.x + box.width, input.scale.width), box.y + box.height / 2];
  const width = textWidth(words, font) + 10;
  if (width > right - left && right + width + 4 <= limit)
    return [outline, ...withBackground(text(words, { x: right + 4, y }, font, color))];
  if (right - left < MIN_LABEL_WIDTH) return [outline];
  return [outline, text(fitted(words, font, right - left - 8), { x: (left + right) / 2, y }, font, color, 'middle')];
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
