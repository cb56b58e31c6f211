/** Draws logical clocks at their events. In a vector, the counters that matter are underlined. */

import { type Box, between, boxAt, type Point } from '../../../core/base/geometry.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import { ticks } from '../../../core/model/trace/causality.ts';
import { isStamp, readClock, stampOf } from '../../../core/model/trace/logical-clock.ts';
import type { Trace } from '../../../core/model/trace/trace.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import { isTransportStep } from '../../../core/sim/network/transport/steps.ts';
import type { Color, Hue } from '../../colors.ts';
import { drawArrow } from '../../scene/elements/arrow.ts';
import { circle, line, type Paint, path, rect, type Shape, text } from '../../shapes.ts';
import { columnWidth } from '../../text.ts';
import { passesThrough } from '../../track.ts';
import { pointOf } from '../axes/plane.ts';
import { shown } from '../axes/scale.ts';
import type { AnnotationInput } from '../labels/annotation-input.ts';
import { dotPath, linePath } from '../messages/arrow.ts';
import { eventsAtSpot, firstFrom } from '../messages/endings.ts';
import { type PlacedStamp, type PlacedStamps, stampFont } from './stamps.ts';

export const FUTURE_PAINT: Paint = { fill: 'surface', stroke: 'muted', strokeWidth: 1, dash: '3 3' };

/** `hues` has the events of the sentence or the selection. */
export function drawStamps(
  trace: Trace,
  clocks: PlacedStamps,
  hues: ReadonlyMap<EventId, Hue>,
  now: TrueTime,
  arrows: readonly { readonly points: readonly Point[] }[] = [],
): readonly Shape[] {
  const { stamps, height, fontSize } = clocks;
  const lit = stamps.filter(({ event }) => hues.has(event));
  return stamps.flatMap((stamp) => {
    const hue = hues.get(stamp.event);
    const isFuture = trace.at(stamp.event) > now && !hue;
    const paint: Paint = isFuture ? FUTURE_PAINT : { fill: hue ?? 'surface', stroke: hue ?? 'role-following' };
    const words = text(stamp.text, stamp, stampFont(fontSize), isFuture ? 'muted' : hue ? 'surface' : 'ink', 'middle');
    const others = lit.filter((one) => one !== stamp).map((one) => countersOf(one).map(Number));
    const base = hue && (others.length > 0 ? others : [vectorBefore(trace, stamp.event)]);
    const lines = countersOf(stamp).flatMap(({ 0: digits, index }, place) => {
      if (!base?.every((other) => Number(digits) > (other[place] ?? Infinity)) || !stamp.text.startsWith('['))
        return [];
      const column = columnWidth(fontSize);
      const x = words.box.x + index * column;
      const y = stamp.y + 0.58 * fontSize;
      return [path(linePath([x, y, x + digits.length * column, y]), { stroke: words.fill, strokeWidth: 2.5 })];
    });
    const box = boxAt(stamp, { width: stamp.width, height });
    const passing = arrows.flatMap(({ points }) => drawPassing(points, box, words.fill));
    return [rect(box, height / 2, paint), ...passing, words, ...lines];
  });
}

/** An arrow that vanished behind another lane's timestamp would seem to be received and sent on. So it shows through. */
function drawPassing(points: readonly Point[], box: Box, stroke: Color): readonly Shape[] {
  const [from, to] = points;
  if (!from || !to || !passesThrough(points, box)) return [];
  const shares = [box.y, box.y + box.height].map((y) => (y - from.y) / (to.y - from.y));
  if (!shares.every((share) => share > 0 && share < 1)) return [];
  return [
    line(
      shares.map((share) => between(from, to, share)),
      { stroke, strokeWidth: 2, opacity: 0.45 },
    ),
  ];
}

/** More dots would merge into a line. */
const MAX_DOTS = 400;

/** The events of a protocol's own clock. A timestamp covers its dot, so no event is lost where one has no room. */
export function drawEventDots(input: AnnotationInput): readonly Shape[] {
  const { trace, rows, scale, excerpt, reached } = input;
  const { from, to } = shown(scale);
  const drawn = excerpt && new Set(excerpt.events.map((id) => stampOf(trace, id)));
  const events = trace
    .steps('stamp', firstFrom(trace, from), trace.countAt(Math.min(to, reached)))
    .filter((id) => (drawn?.has(id) ?? true) && rows.rows[trace.lane(id)]?.height);
  return events.length > MAX_DOTS ? [] : events.map((id) => circle(pointOf(input, id), 4, { fill: 'ink' }));
}

function countersOf(stamp: PlacedStamp): readonly RegExpExecArray[] {
  return [...stamp.text.matchAll(/-?\d+/g)];
}

function vectorBefore(trace: Trace, event: EventId): readonly number[] {
  if (isStamp(trace, event)) return [readClock(trace, event, 'vector', true)?.before ?? []].flat();
  const lane = trace.lane(event);
  const counter = trace.vector(eventsAtSpot(trace, event).find((id) => ticks(trace, id)) ?? event, lane);
  return counter > 1 ? [...trace.vectorOf(trace.tick(lane, counter - 1))] : trace.lanes.map(() => 0);
}

/** A timestamp covers the head of its message's arrow, so the head is drawn again at its edge. */
export function drawHeads(flights: PlacedStamps['flights']): readonly Shape[] {
  return flights.flatMap(({ line: [x1, y1, x2, y2] }) =>
    drawArrow(
      [
        { x: x1, y: y1 },
        { x: x2, y: y2 },
      ],
      'muted',
      { strokeWidth: 1.6, opacity: 0.7 },
    ).slice(1),
  );
}

/** Dots before a timestamp whose predecessor or message is not drawn. Without them its counters would seem to jump. */
export function drawOmissions(
  { trace, protocol, excerpt }: AnnotationInput,
  { stamps }: PlacedStamps,
): readonly Shape[] {
  const isDrawn = (receive: EventId) => excerpt?.flights.some(({ end }) => end === receive) ?? true;
  return stamps.flatMap((stamp) => {
    const before = stamps.findLast((one) => one.y === stamp.y && one.event < stamp.event);
    const previous = previousStamp(trace, stamp.event, protocol.logicalClock !== undefined);
    const isSkipping =
      previous !== undefined &&
      (protocol.logicalClock ? previous !== before?.event : !before || trace.at(previous) > trace.at(before.event));
    const lacksMessage = eventsAtSpot(trace, stamp.event).some((id) => trace.kind(id) === 'receive' && !isDrawn(id));
    const skipsMessage =
      before?.isExact &&
      eventsAtSpot(trace, before.event).some((id) => id > before.event && trace.kind(id) === 'receive');
    if (!isSkipping && !lacksMessage && !skipsMessage) return [];
    const right = stamp.x - stamp.width / 2;
    const width = Math.min(right - (before ? before.x + before.width / 2 : 0), OMISSION);
    const x = right - width / 2;
    // In a narrow gap they stand upright.
    const dots = [-6, 0, 6].flatMap((by) => (width < 18 ? [x, stamp.y + 1.5 * by] : [x + by, stamp.y]));
    return [
      rect(boxAt({ x, y: stamp.y }, { width, height: 6 }), 0, { fill: 'surface' }),
      path(dotPath(dots, 1.8), { fill: 'ink' }),
    ];
  });
}

/** The width of the gap with the dots, px. */
const OMISSION = 28;

/** The event before it on its lane that has a timestamp. `own`: the processes keep the clock themselves. */
function previousStamp(trace: Trace, event: EventId, own: boolean): EventId | undefined {
  const lane = trace.lane(event);
  for (let counter = trace.vector(event, lane) - 1; counter > 0; counter -= 1) {
    const id = trace.tick(lane, counter);
    if (own ? isStamp(trace, id) : !isTransportStep(trace, id)) return id;
  }
  return undefined;
}
