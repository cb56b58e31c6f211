/** An effect's path on the timeline: its messages and events are lit, and its told steps have numbers. */

import { boxAt, clamp, overlaps, type Point } from '../../../core/base/geometry.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { worded } from '../../../story/moments/moment-type.ts';
import type { Path } from '../../../story/path/path.ts';
import type { Occupied } from '../../scene/elements/labels.ts';
import { circle, line, rect, type Shape, text } from '../../shapes.ts';
import { FONTS } from '../../text.ts';
import type { Plane } from '../axes/plane.ts';
import { xOf } from '../axes/scale.ts';
import { arrowEnds } from '../messages/arrow-ends.ts';
import { sendOf } from '../messages/endings.ts';
import { type Spotlight, spotlightOf } from '../moment/spotlight.ts';

/** Of a longer path, those nearest to its told steps and its end are lit. */
const MAX_MESSAGES = 12;
/** Around a path, µs. The folded axis makes it wide enough. */
const MARGIN = 1000;

/** The path must not be empty. */
export function spotlightOfPath(run: Simulation, effect: Path): Spotlight {
  const { trace } = run;
  // A fault has no lane, but the crash or pause that it makes has one.
  const hasSequel = (event: EventId) =>
    trace.kind(event) === 'fault' && event + 1 < trace.length && trace.cause(event + 1) === event;
  const steps = effect.steps.map(({ event }) => (event !== undefined && hasSequel(event) ? event + 1 : event));
  const told = steps.filter((event) => event !== undefined);
  const events = [...new Set([...effect.path, ...told])].sort((a, b) => a - b);
  const places = [...told.map((event) => events.indexOf(event)), events.length - 1];
  const nearestFirst = events
    .map((event, index) => ({ event, distance: Math.min(...places.map((place) => Math.abs(place - index))) }))
    .sort((a, b) => a.distance - b.distance)
    .map(({ event }) => event);
  const messageOf = (event: EventId) => (trace.kind(event) === 'send' ? event : sendOf(trace, event));
  const sends = [...new Set(nearestFirst.map(messageOf))].filter((send) => send >= 0).slice(0, MAX_MESSAGES);
  const local = nearestFirst.filter((event) => messageOf(event) < 0 && trace.lane(event) >= 0);
  const at = trace.at(events.at(-1) ?? 0);
  const untold = { event: undefined, process: undefined, ...worded(''), title: '', weight: 'turn' } as const;
  const lit = spotlightOf(run, { ...untold, at, focus: { sends } });
  const from = Math.min(trace.at(events[0] ?? 0), lit.span.from);
  return {
    ...lit,
    messages: lit.messages.map((message) => ({
      ...message,
      step: undefined,
      weight: 'chain',
      // Of a duplicated message, the copy on the path.
      end: events.findLast((event) => sendOf(trace, event) === message.send) ?? message.end,
    })),
    evidence: local.slice(0, MAX_MESSAGES),
    steps,
    span: { from: Math.max(from - MARGIN, 0), to: Math.min(lit.span.to + MARGIN, run.reached) },
  };
}

/** The side of a number's square, px. A circle would be read as a timestamp. */
const SIDE = 20;
const FONT = { ...FONTS.strong, size: 13 };
/** From the event, in sides. The first that is free is taken. */
const OFFSETS = [-0.9, 0.9, -2.1, 2.1, -3.3, 3.3].flatMap((x) => [-1, 1].map((y) => ({ x, y })));

export function drawSteps(plane: Plane, { steps, evidence }: Spotlight, taken: Occupied): readonly Shape[] {
  if (steps === undefined) return [];
  const { scale, rows } = plane;
  const boxOf = (centre: Point) => boxAt(centre, { width: SIDE, height: SIDE });
  const numbers = steps.flatMap((event, index) => {
    const point = event === undefined ? undefined : pointOf(plane, event);
    if (point === undefined || point.x < 0 || point.x > scale.width + 1) return [];
    const centres = OFFSETS.map(({ x, y }) => ({
      x: clamp(point.x + x * SIDE, SIDE / 2, scale.width - SIDE / 2),
      y: clamp(point.y + y * SIDE, rows.head + SIDE / 2, rows.height - rows.foot - SIDE / 2),
    }));
    const centre = centres.find((one) => !taken.labels.some((box) => overlaps(box, boxOf(one)))) ?? point;
    taken.labels.push(boxOf(centre));
    return [
      line([point, centre], { stroke: 'ink', strokeWidth: 1.5 }),
      rect(boxOf(centre), 4, { fill: 'ink' }),
      text(String(index + 1), centre, FONT, 'surface', 'middle'),
    ];
  });
  const dots = evidence.map((event) => circle(pointOf(plane, event), 4.5, { fill: 'accent', stroke: 'surface' }));
  return [...dots, ...numbers];
}

/** A loss is at its cross, and an event without a process above the lanes. */
function pointOf(plane: Plane, event: EventId): Point {
  const { trace, rows, scale } = plane;
  const send = trace.kind(event) === 'lost' ? sendOf(trace, event) : -1;
  const cross = send < 0 ? undefined : arrowEnds(plane, send, event, 'lost')?.y2;
  return { x: xOf(scale, trace.at(event)), y: cross ?? rows.rows[trace.lane(event)]?.y ?? rows.head };
}
