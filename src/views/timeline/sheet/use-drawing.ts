/**
 * Drawing by pointer. A drag from lane to lane sends a message, if the protocol has a prompt for that. On a clock's
 * sheet, a drag also moves an event, and a press adds one while Draw is on.
 */
import { type RefObject, useMemo, useRef, useState } from 'react';
import type { Point } from '../../../core/base/geometry.ts';
import type { ProcessId, TrueTime } from '../../../core/model/scenario.ts';
import type { ClockKind } from '../../../core/model/trace/logical-clock.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import { promptsOf } from '../../../core/sim/protocol/runtime.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import type { Redrawing, Spot, TracedStroke } from '../../../core/sim/strokes/strokes.ts';
import { firstStamped, NO_CLOCKS, placeStamps } from '../../../draw/timeline/causality/stamps.ts';
import { selectedEvents } from '../../../draw/timeline/draw-overlay.ts';
import type { Spotlight } from '../../../draw/timeline/moment/spotlight.ts';
import type { Outline } from '../../../draw/timeline/outline/outline.ts';
import type { Selection } from '../../../story/view/selection.ts';
import { pointIn } from '../../ui/on-screen.ts';
import { useGrown } from '../../ui/use-grown.ts';
import { dragged, type Handle, handlesOf, isOnLane, nearestAt, type Plane, pointOf, spotAt } from './sheet.ts';

export interface DrawnMessage {
  readonly from: Point;
  /** undefined: a local event is moved. */
  readonly to: Point | undefined;
  /** The process under the pointer, if the drag can end there. */
  readonly receiver: ProcessId | undefined;
}

export interface Place {
  readonly clientX: number;
  readonly clientY: number;
}

interface DrawingOptions extends Plane {
  readonly protocol: Pick<ProtocolDefinition, 'prompts' | 'logicalClock'>;
  readonly clock: ClockKind | undefined;
  readonly selection: Selection;
  readonly lit: Spotlight | undefined;
  readonly reached: TrueTime;
  readonly outline: Outline | undefined;
  readonly laneArea: RefObject<HTMLElement | null>;
  readonly strokes?: readonly TracedStroke[] | undefined;
  readonly onDraw?: ((change: Redrawing) => void) | undefined;
}

export interface Drawing {
  /** Whether a press on a lane adds an event. A blank sheet starts with it on. */
  readonly isOn: boolean;
  readonly setOn: (isOn: boolean) => void;
  readonly plane: Plane;
  readonly handles: readonly Handle[];
  /** The handle at this spot takes the focus once it is drawn. */
  readonly nextFocus: RefObject<Spot | undefined>;
  /** Whether a drag that starts at `place` in the direction `by` draws. */
  readonly canStartAt: (place: Place, by: Point) => boolean;
  readonly draw: (from: Place, to: Place) => void;
  /** Ends the drag. An undefined `to` cancels it. */
  readonly finish: (from: Place, to: Place | undefined) => void;
  /** The event whose timestamp is drawn at this position, or within `slack` px of it. */
  readonly stampAt: (place: Place, slack?: number) => EventId | undefined;
  /** Adds a local event if `place` is on a lane of a sheet, and says whether it was. */
  readonly press: (place: Place) => boolean;
  /** Makes a change, and gives the focus to one end of its stroke. */
  readonly apply: (change: Redrawing | undefined, end: Handle['end']) => void;
}

export function useDrawing(options: DrawingOptions): readonly [DrawnMessage | undefined, Drawing] {
  const { protocol, scenario, laneArea, strokes, onDraw } = options;
  const [drawn, setDrawn] = useState<DrawnMessage>();
  const [chosen, setOn] = useState<boolean>();
  const isBlank =
    strokes?.length === 0 &&
    options.reached >= scenario.duration &&
    options.trace.steps('stamp', 0, options.trace.length).length === 0;
  const wasBlank = useGrown((before?: boolean) => before || isBlank);
  const isOn = strokes !== undefined && (chosen ?? wasBlank);
  const nextFocus = useRef<Spot>(undefined);
  const { plane, handles, stamps } = useHandles(options);
  const local = (place: Place) => pointIn(laneArea.current, place);
  const receiversOf = (spot: Spot | undefined) =>
    promptsOf(protocol, spot?.process ?? '', scenario.processes).flatMap(({ to }) => to ?? []);
  const changeOf = (start: Place, end: Place) => {
    const change = dragged(plane, handles, local(start), local(end));
    const { from, to } = change?.stroke ?? {};
    return to === undefined || strokes !== undefined || receiversOf(from).includes(to.process) ? change : undefined;
  };
  const lineOf = (start: Place, end: Place): DrawnMessage | undefined => {
    const { from, to } = changeOf(start, end)?.stroke ?? {};
    if (from) return { from: pointOf(plane, from), to: to && pointOf(plane, to), receiver: (to ?? from).process };
    const held = nearestAt(handles, local(start));
    const fixed = held ? held.stroke[held.end === 'to' ? 'from' : 'to'] : spotAt(plane, local(start));
    return fixed && { from: pointOf(plane, fixed), to: local(end), receiver: undefined };
  };
  const apply: Drawing['apply'] = (change, end) => {
    if (change === undefined) return;
    nextFocus.current = change.stroke?.[end] ?? change.stroke?.from;
    onDraw?.(change);
  };
  return [
    drawn,
    {
      ...{ isOn, setOn, plane, handles, nextFocus, apply },
      canStartAt: (place, by) =>
        onDraw !== undefined &&
        (strokes !== undefined || Math.abs(by.y) > Math.abs(by.x)) &&
        (isOnLane(plane, local(place)) || nearestAt(handles, local(place)) !== undefined) &&
        receiversOf(spotAt(plane, local(place))).length > 0,
      draw: (from, to) => setDrawn(lineOf(from, to)),
      finish: (from, to) => {
        setDrawn(undefined);
        const change = to && changeOf(from, to);
        if (change !== undefined) onDraw?.(change);
      },
      stampAt: (place, slack) => nearestAt([...handles, ...stamps], local(place), slack)?.event,
      press: (place) => {
        const from = isOn && isOnLane(plane, local(place)) ? spotAt(plane, local(place)) : undefined;
        if (from !== undefined) onDraw?.({ erased: [], stroke: { from } });
        return from !== undefined;
      },
    },
  ];
}

function useHandles(options: DrawingOptions) {
  const { trace, scenario, rows, scale, reached, strokes, protocol, outline, clock, selection, lit } = options;
  const own = protocol.logicalClock !== undefined;
  const kind = protocol.logicalClock ?? clock;
  return useMemo(() => {
    const plane: Plane = { trace, scenario, rows, scale };
    const first = firstStamped(selectedEvents(trace, selection), lit);
    const clocks = kind ? placeStamps({ ...plane, reached, kind, own, first, events: outline?.events }) : NO_CLOCKS;
    return {
      plane,
      handles: handlesOf(plane, strokes ?? [], clocks).filter(
        ({ isCrowded, spot }) => spot.at <= reached && (!outline || !isCrowded),
      ),
      stamps: clocks.stamps,
    };
  }, [trace, scenario, rows, scale, reached, strokes, kind, own, outline, selection, lit]);
}
