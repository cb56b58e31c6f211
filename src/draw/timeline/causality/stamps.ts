/** Logical clocks at the events of the timeline: a number in a circle, or a vector, wherever there is room for it. */

import { group, range } from 'd3';
import * as strings from '#strings/timeline-labels.ts';
import { clamp, lengthOf } from '../../../core/base/geometry.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import {
  bothClocksText,
  type ClockReadingAt,
  clockText,
  isStamp,
  readClock,
  type ShownClock,
} from '../../../core/model/trace/logical-clock.ts';
import type { Trace } from '../../../core/model/trace/trace.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import { isTransportStep } from '../../../core/sim/network/transport/steps.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import type { TimeSpan } from '../../../story/view/time-span.ts';
import type { Font } from '../../text.ts';
import { emsOf, pointOf } from '../axes/plane.ts';
import type { Rows } from '../axes/rows.ts';
import { shown, type TimeScale } from '../axes/scale.ts';
import { arrowEnds } from '../messages/arrow-ends.ts';
import { eventsAtSpot, firstFrom, spotOf } from '../messages/endings.ts';
import type { Spotlight } from '../moment/spotlight.ts';

interface StampText {
  readonly event: EventId;
  readonly text: string;
  /** The timestamp is that of this event alone, ignoring later events of the process in the same instant. */
  readonly isExact?: boolean;
}

export interface PlacedStamp extends StampText {
  readonly x: number;
  readonly y: number;
  readonly width: number;
}

/** The arrow of the message that a stamped event received. It is shortened to end at the edges of the stamps. */
export interface ClockFlight {
  readonly event: EventId;
  readonly line: readonly [x1: number, y1: number, x2: number, y2: number];
}

export interface PlacedStamps {
  readonly height: number;
  readonly fontSize: number;
  readonly stamps: readonly PlacedStamp[];
  readonly flights: readonly ClockFlight[];
}

export interface ClockInput {
  readonly trace: Trace;
  readonly rows: Rows;
  readonly scale: TimeScale;
  readonly reached: TrueTime;
  readonly kind: ShownClock;
  /** The protocol's processes keep this clock themselves. */
  readonly own: boolean;
  /** Only these events get timestamps. By default, all events do if there is space. */
  readonly events?: readonly EventId[] | undefined;
  /** The events whose timestamps are placed first. */
  readonly first?: readonly EventId[] | undefined;
}

/** With more events in view, no timestamps are drawn. */
const MAX_EVENTS = 1_200;
/** The height of a stamp, and the room beside its text, in ems. */
const STAMP = { height: 1.75, beside: 0.6 } as const;

/** For vectors longer than this, the `max(…)` formula is not shown. */
const LONGEST_VECTOR = 4;

export const NO_CLOCKS: PlacedStamps = { height: 0, fontSize: 0, stamps: [], flights: [] };

export function placeStamps(input: ClockInput): PlacedStamps {
  const { rows } = input;
  const counted = stampTexts(input);
  // Choose the font size that fits the most timestamps.
  const { fontSize, stamps } = [...new Set([rows.wordSize, 16, 13, 11].map((size) => Math.min(size, rows.wordSize)))]
    .map((size) => ({ fontSize: size, stamps: placeWithoutOverlap(input, counted, size) }))
    .reduce((best, next) => (next.stamps.length > best.stamps.length ? next : best));
  const height = fontSize * STAMP.height;
  return { height, fontSize, stamps, flights: flightsTo(input, stamps, height) };
}

/** The events whose timestamps are placed first. */
export function firstStamped(selected: readonly EventId[], spotlight: Spotlight | undefined): readonly EventId[] {
  // An outcome moment has no event of its own, so use the sends of its messages.
  const told = spotlight?.moment.event ?? spotlight?.messages.map(({ send }) => send) ?? [];
  return [...selected, ...(spotlight?.notes.map(({ event }) => event) ?? []), told].flat();
}

/** Monospaced, so that `[1 0 0]` does not read as 100. */
export function stampFont(size: number): Font {
  return { family: 'values', weight: 650, size };
}

function stampTexts({ trace, scale, reached, kind, own, events, first = [] }: ClockInput): readonly StampText[] {
  const view = shown(scale);
  const start = firstFrom(trace, view.from);
  const end = trace.countAt(Math.min(view.to, reached));
  const wanted = [...first, ...(events ?? (end - start > MAX_EVENTS ? [] : range(start, end)))].filter(
    (id) => id >= start && id < end,
  );
  const exact = (event: EventId) => {
    const reading = first.includes(event) && !own ? readClock(trace, event, kind, own) : undefined;
    return reading && { event, text: textOf(trace, event, reading, kind, own), isExact: true };
  };
  return [...group(wanted, (id) => spotOf(trace, id)).values()].flatMap(
    ([event = 0]) => exact(event) ?? stampAtSpot(trace, event, kind, own) ?? [],
  );
}

/** The timestamp at the point of `event`. With the kernel's clocks, simultaneous events of one process share it. */
export function stampAtSpot(trace: Trace, event: EventId, kind: ShownClock, own: boolean): StampText | undefined {
  const stamps = eventsAtSpot(trace, event)
    .filter((id) => (own ? isStamp(trace, id) : !isTransportStep(trace, id)))
    .flatMap((id) => {
      const reading = readClock(trace, id, kind, own);
      return reading ? [{ event: id, text: textOf(trace, id, reading, kind, own) }] : [];
    });
  const [first] = stamps;
  const last = stamps.at(-1);
  if (own || !first || !last) return stamps.find((one) => one.event === event) ?? first;
  return { event: first.event, text: first === last || kind !== 'lamport' ? last.text : `${first.text}–${last.text}` };
}

function textOf(trace: Trace, event: EventId, { value }: ClockReadingAt, kind: ShownClock, own: boolean): string {
  return kind === 'both' ? bothClocksText(trace, event, own) : clockText(value);
}

/** In ems. */
export function stampWidth(words: string): number {
  return Math.max(STAMP.height, emsOf(words, stampFont(20)) + STAMP.beside);
}

/** On a clock sheet, a stamp may shift sideways by these fractions of its width. It then still covers its event. */
const SHIFTS = [0, 0.2, -0.2, 0.4, -0.4];

/** Skips any stamp that would cover an earlier one of the list. */
function placeWithoutOverlap(input: ClockInput, counted: readonly StampText[], size: number): readonly PlacedStamp[] {
  const stamps: PlacedStamp[] = [];
  for (const stamp of counted) {
    const width = stampWidth(stamp.text) * size;
    const point = pointOf(input, stamp.event);
    const x = (input.own ? SHIFTS : [0])
      .map((share) => clamp(point.x + share * width, width / 2 + 1, input.scale.width - width / 2 - 1))
      .find(
        (tried) => !stamps.some((one) => one.y === point.y && Math.abs(one.x - tried) < (one.width + width) / 2 + 2),
      );
    if (x !== undefined) stamps.push({ ...stamp, x, y: point.y, width });
  }
  return stamps.sort((a, b) => a.event - b.event);
}

/** The messages that arrive at stamps. */
function flightsTo({ trace, rows, scale, reached, own }: ClockInput, stamps: readonly PlacedStamp[], height: number) {
  return stamps.flatMap((stamp): readonly ClockFlight[] => {
    const { event } = stamp;
    const receive = own ? trace.cause(event) : event;
    const send = receive >= 0 && trace.kind(receive) === 'receive' ? trace.cause(receive) : -1;
    if (send < 0) return [];
    const ends = arrowEnds({ trace, rows, scale, reached }, send, receive, 'arrived');
    if (ends === undefined) return [];
    const { x1, y1, x2, y2 } = ends;
    const across = x2 - x1;
    const down = y2 - y1;
    const length = lengthOf(across, down);
    // Shorten the arrow to end at the stamp: at a round stamp's circumference, or a wide stamp's top or bottom edge.
    const edge = (height / 2 + 1.5) * (stamp.width > height ? 1 : Math.abs(down) / length);
    const toEdge = Math.max(edge - Math.abs(stamp.y - y2), 0) / Math.abs(down);
    // A shallow arrow meets the side of a wide stamp first.
    const short = down === 0 ? 0 : Math.min(toEdge, (stamp.width / 2 + 1.5) / Math.abs(across));

    return [
      {
        event,
        line: [x1 + across * short, y1 + down * short, x2 - across * short, y2 - down * short],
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

/** A protocol's own clock is shown unless it is switched off, and the kernel's clocks only if they are chosen. */
export function shownClock(
  { logicalClock }: Pick<ProtocolDefinition, 'logicalClock'>,
  chosen: ShownClock | 'none' | undefined,
): ShownClock | undefined {
  return chosen === 'none' ? undefined : chosen === 'both' ? chosen : (logicalClock ?? chosen);
}

/** Whether the run is a clock sheet that fits in the window. Such a sheet shows all events, even after the playhead. */
export function isWholeSheet(
  { logicalClock }: Pick<ProtocolDefinition, 'logicalClock'>,
  { from, to }: TimeSpan,
  duration: TrueTime,
): boolean {
  return logicalClock !== undefined && from <= 0 && to >= duration;
}
