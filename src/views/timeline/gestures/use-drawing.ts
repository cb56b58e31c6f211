/** A drag from lane to lane sends a message, if the protocol has a prompt for that. */
import { type RefObject, useState } from 'react';
import { clamp, type Point } from '../../../core/base/geometry.ts';
import type { ProcessId, Scenario, TrueTime } from '../../../core/model/scenario.ts';
import type { Trace } from '../../../core/model/trace/trace.ts';
import { promptsOf } from '../../../core/sim/protocol/runtime.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import type { Redrawing, Spot, Stroke } from '../../../core/sim/strokes/strokes.ts';
import { type Rows, rowAt } from '../../../draw/timeline/axes/rows.ts';
import { type TimeScale, timeAt, xOf } from '../../../draw/timeline/axes/scale.ts';
import { pointIn } from '../../ui/on-screen.ts';
import { REACH } from './hit.ts';

export interface DrawnMessage {
  readonly from: Point;
  readonly to: Point;
  /** The process under the pointer, if the drag can end there. */
  readonly receiver: ProcessId | undefined;
}

interface Place {
  readonly clientX: number;
  readonly clientY: number;
}

interface Plane {
  readonly trace: Trace;
  readonly scenario: Pick<Scenario, 'duration' | 'processes'>;
  readonly rows: Rows;
  readonly scale: TimeScale;
}

interface DrawingOptions extends Plane {
  readonly protocol: Pick<ProtocolDefinition, 'prompts' | 'logicalClock'>;
  readonly laneArea: RefObject<HTMLElement | null>;
  readonly onDraw?: ((change: Redrawing) => void) | undefined;
}

export interface Drawing {
  /** Whether a drag that starts at `place` in the direction `by` draws. */
  readonly canStartAt: (place: Place, by: Point) => boolean;
  readonly draw: (from: Place, to: Place) => void;
  /** Ends the drag. An undefined `to` cancels it. */
  readonly finish: (from: Place, to: Place | undefined) => void;
}

/** A time is rounded as far as it can be without moving more than this, px. */
const ROUNDING = 1;
const UNITS = [10_000, 1000, 100, 10, 1] as const;
/** A message arrives at least this far to the right of its send, px. */
const LEAST_SLANT = 4;

export function useDrawing(options: DrawingOptions): readonly [DrawnMessage | undefined, Drawing] {
  const { protocol, scenario, laneArea, onDraw } = options;
  const [drawn, setDrawn] = useState<DrawnMessage>();
  const local = (place: Place) => pointIn(laneArea.current, place);
  const receiversOf = (spot: Spot | undefined) =>
    promptsOf(protocol, spot?.process ?? '', scenario.processes).flatMap(({ to }) => to ?? []);
  const strokeOf = (start: Place, end: Place): Stroke | undefined => {
    const from = spotAt(options, local(start));
    const to = spotAt(options, { x: Math.max(local(end).x, local(start).x + LEAST_SLANT), y: local(end).y });
    const isSent = from && to && to.at >= from.at && to.process !== from.process;
    return isSent && receiversOf(from).includes(to.process) ? { from, to } : undefined;
  };
  return [
    drawn,
    {
      // The messages of a clock are often flat, and nothing else begins on its lanes.
      canStartAt: (place, by) =>
        onDraw !== undefined &&
        (protocol.logicalClock !== undefined || Math.abs(by.y) > Math.abs(by.x)) &&
        isOnLane(options, local(place)) &&
        receiversOf(spotAt(options, local(place))).length > 0,
      draw: (start, end) => {
        const [from, to] = [spotAt(options, local(start)), strokeOf(start, end)?.to];
        setDrawn(
          from && { from: pointOf(options, from), to: to ? pointOf(options, to) : local(end), receiver: to?.process },
        );
      },
      finish: (start, end) => {
        setDrawn(undefined);
        const stroke = end && strokeOf(start, end);
        if (stroke !== undefined) onDraw?.({ erased: [], stroke });
      },
    },
  ];
}

function pointOf({ scale, rows, scenario }: Plane, { process, at }: Spot): Point {
  return { x: xOf(scale, at), y: rows.rows[scenario.processes.indexOf(process)]?.y ?? 0 };
}

/** The space between the lanes is left for panning. */
function isOnLane({ rows }: Plane, { x, y }: Point): boolean {
  const row = rowAt(rows, y);
  return row !== undefined && x >= 0 && Math.abs(y - row.y) <= Math.min(REACH.coarse, row.height / 3);
}

/** The spot on the nearest lane. undefined: that lane is a client's. */
function spotAt(plane: Plane, { x, y }: Point): Spot | undefined {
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
