/** Logical clocks at the events of the timeline: a number in a circle, or a vector, wherever there is room for it. */

import * as strings from '#strings/timeline-marks.ts';
import { clamp, lengthOf } from '../../core/base/geometry.ts';
import { isTransportStep } from '../../core/sim/network/transport/steps.ts';
import type { TrueTime } from '../../core/sim/scenario.ts';
import {
  type ClockKind,
  type ClockReadingAt,
  clockText,
  isStamp,
  readClock,
} from '../../core/sim/trace/logical-clock.ts';
import type { Trace } from '../../core/sim/trace/trace.ts';
import type { EventId } from '../../core/sim/trace/trace-event.ts';
import { type Font, textWidth } from '../text.ts';
import { arrowEnds } from './arrow-ends.ts';
import { firstFrom } from './endings.ts';
import type { Rows } from './rows.ts';
import { shown, type TimeScale, xOf } from './scale.ts';

export interface ClockMark {
  readonly event: EventId;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly text: string;
}

/** The message that a mark's event received, from edge to edge of the marks. */
export interface ClockFlight {
  readonly event: EventId;
  readonly line: readonly [x1: number, y1: number, x2: number, y2: number];
  /** The position and text of the timestamp that the message carries. */
  readonly x: number;
  readonly y: number;
  readonly text: string;
}

export interface ClockMarks {
  readonly height: number;
  readonly fontSize: number;
  readonly marks: readonly ClockMark[];
  readonly flights: readonly ClockFlight[];
}

export interface ClockInput {
  readonly trace: Trace;
  readonly rows: Rows;
  readonly scale: TimeScale;
  readonly reached: TrueTime;
  readonly kind: ClockKind;
  /** The protocol's processes keep this clock themselves. */
  readonly own: boolean;
}

/** With more events in view, no timestamps are drawn. */
const MOST_EVENTS = 1_200;
/** The height of a mark, and the room beside its text, in ems. */
const MARK = { height: 1.75, beside: 0.6 } as const;
/** The distance of a message's timestamp from the middle of its arrow, px. */
const BESIDE_ARROW = 14;

/** The merge of longer vectors is not written out. */
const LONGEST_VECTOR = 4;

export const NO_CLOCKS: ClockMarks = { height: 0, fontSize: 0, marks: [], flights: [] };

export function clockMarks(input: ClockInput): ClockMarks {
  const { rows } = input;
  const counted = countedEvents(input);
  // Choose the font size that fits the most timestamps.
  const { fontSize, marks } = [
    Math.round(rows.wordSize * 1.15),
    rows.wordSize,
    Math.min(rows.wordSize, 16),
    Math.min(rows.wordSize, 13),
  ]
    .map((size) => ({ fontSize: size, marks: placed(input, counted, size) }))
    .reduce((best, next) => (next.marks.length > best.marks.length ? next : best));
  const height = fontSize * MARK.height;
  return { height, fontSize, marks, flights: flightsTo(input, marks, height) };
}

/** Monospaced, so that `[1 0 0]` does not read as 100. */
export function stampFont(size: number): Font {
  return { family: 'values', weight: 650, size };
}

interface Counted {
  readonly event: EventId;
  readonly text: string;
}

/** The timestamps to draw. With the kernel's clocks, simultaneous events of one process share a mark. */
function countedEvents({ trace, scale, reached, kind, own }: ClockInput): readonly Counted[] {
  const view = shown(scale);
  const first = firstFrom(trace, view.from);
  const end = trace.countAt(Math.min(view.to, reached));
  if (end - first > MOST_EVENTS) return [];
  const moments = new Map<string, { readonly from: string; readonly event: EventId; readonly to: string }>();
  for (let event = first; event < end; event += 1) {
    if (own ? !isStamp(trace, event) : isTransportStep(trace, event)) continue;
    const reading = readClock(trace, event, kind, own);
    if (reading === undefined) continue;
    const text = clockText(reading.value);
    const place = own ? String(event) : `${trace.lane(event)}/${trace.at(event)}`;
    const known = moments.get(place);
    moments.set(place, { from: known?.from ?? text, event: known?.event ?? event, to: text });
  }
  return [...moments.values()].map(({ from, event, to }) => ({
    event,
    text: from === to || kind === 'vector' ? to : `${from}–${to}`,
  }));
}

/** Places marks from left to right, skipping any that would overlap the previous one on its lane. */
function placed({ trace, rows, scale }: ClockInput, counted: readonly Counted[], size: number): readonly ClockMark[] {
  const free = new Map<number, number>();
  return counted.flatMap(({ event, text }) => {
    const lane = trace.lane(event);
    const width = Math.max(size * MARK.height, textWidth(text, stampFont(size)) + size * MARK.beside);
    const x = clamp(xOf(scale, trace.at(event)), width / 2 + 1, scale.width - width / 2 - 1);
    if (x - width / 2 < (free.get(lane) ?? Number.NEGATIVE_INFINITY)) return [];
    free.set(lane, x + width / 2 + 2);
    return [{ event, x, y: rows.rows[lane]?.y ?? 0, width, text }];
  });
}

/** The messages that arrive at marks. */
function flightsTo(
  { trace, rows, scale, reached, kind, own }: ClockInput,
  marks: readonly ClockMark[],
  height: number,
) {
  return marks.flatMap((mark): readonly ClockFlight[] => {
    const { event } = mark;
    const receive = own ? trace.cause(event) : event;
    const send = receive >= 0 && trace.kind(receive) === 'receive' ? trace.cause(receive) : -1;
    if (send < 0) return [];
    const ends = arrowEnds({ trace, rows, scale, reached }, send, receive, 'arrived');
    if (ends === undefined) return [];
    const { x1, y1, x2, y2 } = ends;
    const across = x2 - x1;
    const down = y2 - y1;
    const length = lengthOf(across, down);
    // Shorten the arrow to end at the mark: at a round mark's circumference, or a wide mark's top or bottom edge.
    const edge = (height / 2 + 1.5) * (mark.width > height ? 1 : Math.abs(down) / length);
    const toEdge = Math.max(edge - Math.abs(mark.y - y2), 0) / Math.abs(down);
    // A shallow arrow meets the side of a wide mark first.
    const short = Math.min(toEdge, (mark.width / 2 + 1.5) / Math.abs(across));
    const side = (Math.sign(down) * BESIDE_ARROW) / length;
    const { received } = readClock(trace, event, kind, own) ?? {};
    return [
      {
        event,
        line: [x1 + across * short, y1 + down * short, x2 - across * short, y2 - down * short],
        x: (x1 + x2) / 2 + side * down,
        y: (y1 + y2) / 2 - side * across,
        text: typeof received === 'number' ? clockText(received) : '',
      },
    ];
  });
}

/** Shows how a receive event's timestamp was computed, such as `max(2, 5) + 1`. Undefined for other events. */
export function jumpText({ value, before, received }: ClockReadingAt): string | undefined {
  if (typeof value === 'object' && typeof before === 'object' && typeof received === 'object') {
    const merged = value.reduce((sum, count, at) => sum + count - Math.max(before[at] ?? 0, received[at] ?? 0), 0);
    const larger = `max(${clockText(before)}, ${clockText(received)})`;
    return value.length > LONGEST_VECTOR ? undefined : merged === 1 ? strings.thenOwnPlusOne(larger) : larger;
  }
  if (typeof value !== 'number' || typeof before !== 'number' || typeof received !== 'number') return undefined;
  return value === Math.max(before, received) + 1 ? `max(${before}, ${received}) + 1` : `${before} + 1`;
}
