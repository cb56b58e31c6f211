/** The geometry of drawing on the lanes: where events can be grabbed, and what a drag or a key makes of them. */
import { clamp, type Point } from '../../../core/base/geometry.ts';
import type { Scenario, TrueTime } from '../../../core/model/scenario.ts';
import type { Trace } from '../../../core/model/trace/trace.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import {
  type Redrawing,
  type Spot,
  startingAt,
  strokesOfEvent,
  type TracedStroke,
} from '../../../core/sim/strokes/strokes.ts';
import { type Rows, rowAt } from '../../../draw/timeline/axes/rows.ts';
import { type TimeScale, timeAt, xOf } from '../../../draw/timeline/axes/scale.ts';
import type { PlacedStamps } from '../../../draw/timeline/causality/stamps.ts';
import { REACH } from '../gestures/hit.ts';

export interface Plane {
  readonly trace: Trace;
  readonly scenario: Pick<Scenario, 'duration' | 'processes'>;
  readonly rows: Rows;
  readonly scale: TimeScale;
}

/** One end of a stroke. `x` and `y` are its centre. */
export interface Handle extends Point {
  readonly stroke: TracedStroke;
  /** The strokes that start in the same event, with `stroke`. They share one handle there. */
  readonly fellows: readonly TracedStroke[];
  readonly end: 'from' | 'to';
  readonly spot: Spot;
  readonly event: EventId;
  readonly width: number;
  readonly height: number;
  /** Its timestamp has no room on the lane. */
  readonly isCrowded: boolean;
}

/** The size of a handle without a timestamp, px. */
const DOT = 14;
/** A time is rounded as far as it can be without moving more than this, px. */
const ROUNDING = 1;
const UNITS = [10_000, 1000, 100, 10, 1] as const;
/** A message arrives at least this far to the right of its send, px. */
const LEAST_SLANT = 4;

/** The handles in view. */
export function handlesOf(plane: Plane, strokes: readonly TracedStroke[], clocks: PlacedStamps): readonly Handle[] {
  const stamps = new Map(clocks.stamps.map((stamp) => [stamp.event, stamp]));
  return strokes.flatMap((stroke) =>
    (['from', 'to'] as const).flatMap((end) => {
      const spot = stroke[end];
      const event = stroke.stamps[end];
      if (spot === undefined || event === undefined) return [];
      const stamp = stamps.get(event);
      const { x, y } = stamp ?? pointOf(plane, spot);
      const size = stamp ? { width: stamp.width, height: clocks.height } : { width: DOT, height: DOT };
      if (x < 0 || x > plane.scale.width) return [];
      const fellows = strokesOfEvent(strokes, stroke);
      return end === 'from' && fellows[0] !== stroke
        ? []
        : [{ stroke, fellows, end, spot, event, x, y, ...size, isCrowded: !stamp }];
    }),
  );
}

export function pointOf({ scale, rows, scenario }: Plane, { process, at }: Spot): Point {
  return { x: xOf(scale, at), y: rows.rows[scenario.processes.indexOf(process)]?.y ?? 0 };
}

/** Of the stamps under a point, or within `slack` px of it, the one whose centre is nearest. */
export function nearestAt<Item extends Point & { readonly width: number }>(
  stamps: readonly Item[],
  { x, y }: Point,
  slack = 0,
): Item | undefined {
  const distance = (stamp: Item) => Math.hypot(stamp.x - x, stamp.y - y);
  return stamps
    .filter(
      (stamp) => Math.abs(stamp.x - x) <= stamp.width / 2 + 2 + slack && Math.abs(stamp.y - y) <= REACH.coarse + slack,
    )
    .sort((a, b) => distance(a) - distance(b))[0];
}

/** The space between the lanes is left for panning. */
export function isOnLane({ rows }: Plane, { x, y }: Point): boolean {
  const row = rowAt(rows, y);
  return row !== undefined && x >= 0 && Math.abs(y - row.y) <= Math.min(REACH.coarse, row.height / 3);
}

/** The spot on the nearest lane. undefined: that lane is a client's. */
export function spotAt(plane: Plane, { x, y }: Point): Spot | undefined {
  const process = plane.scenario.processes[rowAt(plane.rows, y)?.lane ?? -1];
  return process === undefined ? undefined : { process, at: timeNear(plane, x) };
}

/** A round time at which nothing else happens, so that the order of events is the one that is seen. */
function timeNear({ scale, trace, scenario }: Plane, x: number): TrueTime {
  const exact = clamp(timeAt(scale, clamp(x, 1, scale.width - 1)), 0, scenario.duration);
  const fits = (at: TrueTime) =>
    at > 0 &&
    at < scenario.duration &&
    Math.abs(xOf(scale, at) - xOf(scale, exact)) <= ROUNDING &&
    trace.countAt(at) === trace.countAt(at - 1);
  const times = UNITS.flatMap((unit) => [0, 1, -1].map((step) => (Math.round(exact / unit) + step) * unit));
  return times.find(fits) ?? Math.round(exact);
}

/** Moves one end of a stroke, but not past the other in time. */
export function moved(plane: Plane, { stroke, fellows, end }: Handle, point: Point): Redrawing | undefined {
  if (end === 'to') return message(plane, stroke.from, point, [stroke.fault]);
  const limits = fellows.flatMap(({ to, stamps }) =>
    to && stamps.to !== undefined ? pointOf(plane, to).x - LEAST_SLANT : [],
  );
  const from = spotAt(plane, { x: Math.min(point.x, ...limits), y: point.y });
  return from && { erased: [stroke.fault], stroke: startingAt(from, stroke) };
}

function message(plane: Plane, from: Spot, { x, y }: Point, erased: readonly number[]): Redrawing | undefined {
  const to = spotAt(plane, { x: Math.max(x, pointOf(plane, from).x + LEAST_SLANT), y });
  return to === undefined || to.at < from.at ? undefined : { erased, stroke: { from, to } };
}

/**
 * The result of a drag. A message that starts or ends on a local event turns it into its send or its receipt, and one
 * that starts on a send joins it. Only a receipt can be dragged to its sender's lane.
 */
export function dragged(plane: Plane, handles: readonly Handle[], start: Point, end: Point): Redrawing | undefined {
  const held = nearestAt(handles, start);
  const from = held?.stroke.from ?? spotAt(plane, start);
  if (from === undefined) return undefined;
  if (held?.end !== 'to' && spotAt(plane, end)?.process === from.process) return held && moved(plane, held, end);
  const erased = held === undefined || (held.end === 'from' && held.stroke.to) ? [] : [held.stroke.fault];
  const receipt = nearestAt(
    handles.filter(({ stroke, spot }) => stroke.to === undefined && spot.at > from.at),
    end,
  );
  return receipt === undefined
    ? message(plane, from, end, erased)
    : { erased: [...erased, receipt.stroke.fault], stroke: { from, to: receipt.spot } };
}

/** Moves one end to the next lane above (−1) or below (1), passing over the other end's lane unless it is a broadcast. */
export function movedToLane(
  { scenario }: Plane,
  { stroke, fellows, end, spot }: Handle,
  step: 1 | -1,
): Redrawing | undefined {
  const { from, to, fault } = stroke;
  const lanes = scenario.processes.filter(
    (id) => fellows.length > 1 || id === spot.process || id !== (end === 'to' ? from : to)?.process,
  );
  const process = lanes[lanes.indexOf(spot.process) + step];
  return process === undefined ? undefined : { erased: [fault], stroke: { from, to, [end]: { ...spot, process } } };
}

/** One more arrow from the same send, to the next process that has none. The sender comes last. */
export function withNextReceiver(plane: Plane, { stroke: { from }, fellows }: Handle): Redrawing | undefined {
  const receivers = [...plane.scenario.processes.filter((id) => id !== from.process), from.process];
  const process = receivers.find((id) => !fellows.some(({ to }) => to?.process === id));
  if (process === undefined) return undefined;
  const { x, y } = pointOf(plane, { ...from, process });
  const local = fellows.flatMap(({ to, fault }) => (to ? [] : fault));
  return message(plane, from, { x: x + plane.scale.width / 10, y }, local);
}

/** For the keyboard: a new event or message on the first lane, to the right of what is drawn. */
export function appended(plane: Plane, handles: readonly Handle[], isMessage: boolean): Redrawing | undefined {
  const { scale, rows } = plane;
  const last = handles.reduce((most, { x }) => Math.max(most, x), 0);
  const step = Math.min(scale.width / 10, (scale.width - last) / 3);
  const from = spotAt(plane, { x: last + step, y: 0 });
  if (from === undefined) return undefined;
  return isMessage
    ? message(plane, from, { x: last + 2 * step, y: rows.rows[1]?.y ?? 0 }, [])
    : { erased: [], stroke: { from } };
}
