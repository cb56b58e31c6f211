/** Where one message's arrow starts and ends. */
import { lengthOf } from '../../core/base/geometry.ts';

import type { TrueTime } from '../../core/sim/scenario.ts';
import type { Trace } from '../../core/sim/trace/trace.ts';
import type { EventId } from '../../core/sim/trace/trace-event.ts';
import type { Ending } from './endings.ts';
import type { Rows } from './rows.ts';
import { type TimeMap, xOf } from './scale.ts';

export interface Ends {
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
}

interface Plane {
  readonly trace: Trace;
  readonly rows: Rows;
  readonly scale: TimeMap;
  readonly reached: TrueTime;
}

/** Half the thinnest band: an arrow touches the edge of a lane, it does not run under it. */
const EDGE = 4;
/** Half an operation's box: arrows of clients begin at its edge. */
const CLIENT_EDGE = 9;

/** The minimum distance of a loss mark from a lane, as a fraction of the gap between lanes. */
const LOSS_CLEARANCE = 0.34;

/** undefined: a message of a process to itself, which has no arrow. */
export function arrowEnds(plane: Plane, send: EventId, end: EventId, ending: Ending): Ends | undefined {
  const { trace } = plane;
  // In an imported log one event may send to several hosts, so read the receiver from the end event.
  const message = end >= 0 ? end : send;
  return endsBetween(plane, { from: trace.from(message), to: trace.to(message), start: send, end, ending });
}

/** A message's source and target lanes, and its start and end events. */
export interface Course {
  readonly from: number;
  readonly to: number;
  readonly start: EventId;
  /** −1 while the message is in flight. */
  readonly end: EventId;
  readonly ending: Ending;
}

export function endsBetween(plane: Plane, course: Course): Ends | undefined {
  const { trace, rows, scale } = plane;
  const { start, end, ending } = course;
  const from = rows.rows[course.from];
  const to = rows.rows[course.to];
  if (from === undefined || to === undefined || from === to) return undefined;
  const down = to.y > from.y ? 1 : -1;
  const y1 = from.y + down * (from.client ? CLIENT_EDGE : EDGE);
  const arrival = to.y - down * (to.client ? CLIENT_EDGE : EDGE);
  const x1 = xOf(scale, trace.at(start));
  if (ending === 'flying') {
    const share = Math.min((plane.reached - trace.at(start)) / Math.max(trace.longestFlight, 1), 0.9);
    return { x1, y1, x2: xOf(scale, plane.reached), y2: y1 + (arrival - y1) * share };
  }
  const x2 = xOf(scale, trace.at(end));
  return {
    x1,
    y1,
    x2,
    y2:
      ending === 'arrived' || isAtCrashed(trace, end)
        ? arrival
        : lossY(plane, from.lane, to.lane, trace.word(end), y1, arrival),
  };
}

/** The network delivered the message, but its receiver was down. */
export function isAtCrashed(trace: Trace, end: EventId): boolean {
  return end >= 0 && trace.kind(end) === 'lost' && trace.word(end) === 'crashed';
}

/** Lines are clipped this far outside the picture, so that their ends are invisible, px. */
const CLIP_MARGIN = 30;
/** The length of the dash pattern, px. Clipping by multiples of it keeps the dashes in place. */
const DASH_PERIOD = 6;

/** Clips a long line to the picture, because painting all of it is slow, especially with dashes. */
export function clipToWidth(ends: Ends, width: number): Ends {
  const { x1, y1, x2, y2 } = ends;
  if (x2 - x1 < width || x2 < 0) return ends;
  const heightAt = (x: number) => y1 + ((y2 - y1) * (x - x1)) / (x2 - x1);
  const dash = DASH_PERIOD * ((x2 - x1) / lengthOf(x2 - x1, y2 - y1));
  const start = x1 + Math.max(Math.floor((-CLIP_MARGIN - x1) / dash), 0) * dash;
  const end = Math.min(x2, width + CLIP_MARGIN);
  return { x1: start, y1: heightAt(start), x2: end, y2: heightAt(end) };
}

/**
 * The y of a loss mark: about 60% of the way, but always between lanes, so that it cannot look like an arrival. A
 * refused message ends just before its receiver.
 */
function lossY(plane: Plane, from: number, to: number, reason: string, y1: number, arrival: number): number {
  if (reason === 'refused') return arrival - Math.sign(arrival - y1) * 9;
  const way = Math.abs(to - from) * 0.6;
  const step = Math.sign(to - from);
  const before = plane.rows.rows[from + step * Math.floor(way)];
  const after = plane.rows.rows[from + step * (Math.floor(way) + 1)];
  if (before === undefined || after === undefined) return (y1 + arrival) / 2;
  const share = after.client
    ? LOSS_CLEARANCE
    : before.client
      ? 1 - LOSS_CLEARANCE
      : Math.min(Math.max(way % 1, LOSS_CLEARANCE), 1 - LOSS_CLEARANCE);
  return before.y + (after.y - before.y) * share;
}
