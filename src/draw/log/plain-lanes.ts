/** A log without clocks as lanes: what is drawn, and where. Lines are evenly spaced, in the order of the log. */

import { least, range } from 'd3';
import { clamp, type Point, type Size } from '../../core/base/geometry.ts';
import { CAUSAL_STEP } from '../../core/model/trace/trace-event.ts';
import type { TimeSpan } from '../../story/view/time-span.ts';
import { FONTS, widestOf } from '../text.ts';
import { shown, type TimeScale, timeAt, timeScale, xOf } from '../timeline/axes/scale.ts';

/** A row is a line's index among the lines that pass the filter. */
export interface PlainLanes {
  readonly names: readonly string[];
  /** So many lines are of no process. If there are any, they stand below the lanes, under the last name. */
  readonly laneless: number;
  /** By row, the index of its name. */
  readonly lane: Int32Array;
  /** By lane, in order. */
  readonly ribbons: readonly (readonly Ribbon[])[];
  words(row: number): string;
  /** The written time, or else the line's number. */
  tick(row: number): string;
}

export interface Ribbon {
  /** In rows. An end whose line is filtered out lies between two. */
  readonly from: number;
  readonly to: number;
  readonly role: 'leader' | 'candidate' | 'follower';
  /** The log's own name for the role. */
  readonly title?: string | undefined;
  readonly term: number | undefined;
  /** Another process leads by now, and the log does not say whether this one still does. */
  readonly isOpen?: boolean;
  /** The entry of the log that says so. */
  readonly entry: number;
}

export interface PlainLayout {
  /** The width of the names. */
  readonly left: number;
  readonly height: number;
  /** By lane. Words stand between `top` and `y`, and ribbons below. */
  readonly places: readonly { readonly top: number; readonly y: number }[];
  readonly scale: TimeScale;
}

export const NAME_FONT = { ...FONTS.strong, size: 13 };
export const NAME_MARGIN = 12;
/** Below the lane's line, px. */
export const RIBBON = { offset: 6, height: 17 } as const;
/** The room for words above a lane, px. If the least does not fit, the lanes scroll. */
const ABOVE = { least: 20, most: 200 } as const;
/** The room for words where less than this share of the lines is on no lane, px. */
const FEW_LANELESS = { share: 0.15, above: 36 } as const;
/** A press this near to a dot means it, px. */
const REACH = 16;

export function layoutPlainLanes(lanes: PlainLanes, window: TimeSpan, size: Size): PlainLayout {
  const { names, ribbons, laneless } = lanes;
  const left = namesWidth(names, size.width);
  const below = RIBBON.offset + 4 + (ribbons.some(({ length }) => length > 0) ? RIBBON.height : 4);
  const endsLow = laneless > 0 && laneless < FEW_LANELESS.share * lanes.lane.length;
  const full = names.length - Number(endsLow);
  const low = endsLow ? FEW_LANELESS.above + 2 * RIBBON.offset : 0;
  const above = clamp(Math.floor((size.height - low) / Math.max(full, 1)) - below, ABOVE.least, ABOVE.most);
  const places = names.map((_, lane) => {
    const top = lane * (above + below);
    return { top, y: top + (lane < full ? above : FEW_LANELESS.above) };
  });
  return {
    left,
    places,
    height: full * (above + below) + low,
    scale: timeScale(window, Math.max(size.width - left, 1), true),
  };
}

export function namesWidth(names: readonly string[], width: number): number {
  const widest = widestOf(names, NAME_FONT);
  return Math.min(widest + 2 * NAME_MARGIN, 190, Math.round(width / 3));
}

/** Rows are one step apart, as the events of a log with clocks are, so both zoom and pan alike. */
export function xOfRow(scale: TimeScale, row: number): number {
  return xOf(scale, row * CAUSAL_STEP);
}

export function rowsIn(lanes: PlainLanes, scale: TimeScale): readonly [first: number, end: number] {
  return rowsBetween(lanes, shown(scale));
}

export function rowsBetween({ lane }: PlainLanes, { from, to }: TimeSpan): readonly [first: number, end: number] {
  return [Math.max(0, Math.ceil(from / CAUSAL_STEP)), Math.min(lane.length, Math.floor(to / CAUSAL_STEP) + 1)];
}

/** The ribbon at a point of the lane area, or else the row of the nearest dot on that lane. */
export function pointedAt(
  lanes: PlainLanes,
  { places, scale }: PlainLayout,
  { x, y }: Point,
): Ribbon | number | undefined {
  const lane = places.findLastIndex(({ top }) => top <= y);
  const place = places[lane];
  if (place === undefined) return undefined;
  const ribbon = lanes.ribbons[lane]?.findLast(({ from }) => xOfRow(scale, from) <= x + 1);
  if (y >= place.y + RIBBON.offset && ribbon && x <= xOfRow(scale, ribbon.to) + 2) return ribbon;
  const near = range(...rowsBetween(lanes, { from: timeAt(scale, x - REACH), to: timeAt(scale, x + REACH) }));
  return least(
    near.filter((row) => lanes.lane[row] === lane),
    (row) => Math.abs(xOfRow(scale, row) - x),
  );
}
