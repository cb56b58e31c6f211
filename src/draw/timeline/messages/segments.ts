/** The transport's segments in the visible window, each as a pair of events (docs/dev/adr/transport.md). */

import { type Pieces, walk } from '../../../core/base/pieces.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import type { Trace } from '../../../core/model/trace/trace.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import { isTransportStep } from '../../../core/sim/network/transport/steps.ts';
import type { TimeSpan } from '../../../story/view/time-span.ts';
import { type Ending, firstFrom } from './endings.ts';

export interface SegmentFlight {
  readonly kind: 'data' | 'ack';
  /** Its `segment` step. */
  readonly start: EventId;
  /** −1: not known yet. */
  readonly end: EventId;
  readonly ending: Ending;
  /** Lanes. */
  readonly from: number;
  readonly to: number;
  /** The protocol's send event for a data segment that has ended; otherwise −1. */
  readonly send: EventId;
}

/** An upper bound on the messages per link, used to build numeric keys. */
const MAX_MESSAGES = 10_000_000;

interface Detail {
  readonly to?: string;
  readonly flags?: string;
  readonly message?: string;
  readonly copy?: number;
}

/** One transmission of a message. It covers the copy numbers from `copy` up to the next transmission's. */
interface Start {
  readonly id: EventId;
  readonly copy: number;
  ended: boolean;
}

/** The segments that one walk has seen so far. It is changed in place. */
interface Seen {
  /** By the key of their message. */
  readonly data: Map<number, Start[]>;
  /** Whether each acknowledgement has ended. */
  readonly acks: Map<EventId, boolean>;
  readonly endedCopies: Set<string>;
}

/** Calls `visit` for every copy of a segment whose flight touches `window`. */
export function* walkSegments(
  trace: Trace,
  window: TimeSpan,
  reached: TrueTime,
  visit: (flight: SegmentFlight) => void,
): Pieces {
  if (!trace.streams) return;
  const seen: Seen = { data: new Map(), acks: new Map(), endedCopies: new Set() };
  const last = trace.countAt(window.to + trace.longestFlight);
  yield* walk(firstFrom(trace, window.from - trace.longestFlight), last, (id) => {
    if (isSegment(trace, id)) return recordStart(trace, id, seen);
    const flight = recordEnd(trace, id, seen);
    if (flight && trace.at(flight.start) <= window.to && trace.at(id) >= window.from) visit(flight);
  });
  if (window.to <= reached - trace.longestFlight) return;
  for (const { kind, start } of unended(seen))
    if (trace.at(start) <= window.to)
      visit({ kind, start, end: -1, ending: 'flying', ...lanesOf(trace, start), send: -1 });
}

function recordStart(trace: Trace, id: EventId, { data, acks }: Seen): void {
  if (isData(trace, id)) {
    const key = messageOfSegment(trace, id);
    data.set(key, [...(data.get(key) ?? []), { id, copy: copyOf(trace, id), ended: false }]);
  } else acks.set(id, false);
}

/** Returns the flight that the event ends, if any. */
function recordEnd(trace: Trace, end: EventId, seen: Seen): SegmentFlight | undefined {
  const ending = endingAt(trace, end);
  const cause = trace.cause(end);
  if (ending === undefined || cause < 0) return undefined;
  if (seen.acks.has(cause)) {
    seen.acks.set(cause, true);
    return { kind: 'ack', start: cause, end, ending, ...lanesOf(trace, cause), send: -1 };
  }
  if (trace.kind(cause) !== 'send') return undefined;
  const key = keyOfSend(trace, cause);
  const copy = copyOf(trace, end);
  // Only a copy's first end counts: a buffered segment has arrived, even if it is discarded later.
  if (seen.endedCopies.has(`${key}/${copy}`)) return undefined;
  seen.endedCopies.add(`${key}/${copy}`);
  const start = seen.data.get(key)?.findLast((one) => one.copy <= copy);
  if (start === undefined) return undefined;
  start.ended = true;
  return { kind: 'data', start: start.id, end, ending, ...lanesOf(trace, start.id), send: cause };
}

function endingAt(trace: Trace, id: EventId): Ending | undefined {
  const kind = trace.kind(id);
  if (kind === 'astray' || kind === 'lost') return 'lost';
  return isTransportStep(trace, id) ? 'arrived' : undefined;
}

function copyOf(trace: Trace, id: EventId): number {
  return trace.kind(id) === 'step' ? (detailOf(trace, id).copy ?? 1) : Math.max(trace.copy(id), 1);
}

function* unended({ data, acks }: Seen): Iterable<Pick<SegmentFlight, 'kind' | 'start'>> {
  for (const { id, ended } of [...data.values()].flat()) if (!ended) yield { kind: 'data', start: id };
  for (const [id, ended] of acks) if (!ended) yield { kind: 'ack', start: id };
}

function isSegment(trace: Trace, id: EventId): boolean {
  return trace.kind(id) === 'step' && trace.word(id) === 'segment' && isTransportStep(trace, id);
}

/** Whether the event puts a message on the wire. */
export function isData(trace: Trace, id: EventId): boolean {
  return isSegment(trace, id) && detailOf(trace, id).message !== undefined;
}

/** Link and number of the message that a segment of data carries, as one number. */
export function messageOfSegment(trace: Trace, id: EventId): number {
  const { from, to } = lanesOf(trace, id);
  const number = Number(detailOf(trace, id).message?.split('.')[1]);
  return (from * trace.lanes.length + to) * MAX_MESSAGES + number;
}

export function keyOfSend(trace: Trace, send: EventId): number {
  return (trace.from(send) * trace.lanes.length + trace.to(send)) * MAX_MESSAGES + trace.number(send);
}

function lanesOf(trace: Trace, id: EventId): { readonly from: number; readonly to: number } {
  return { from: trace.lane(id), to: trace.lanes.indexOf(detailOf(trace, id).to ?? '') };
}

function detailOf(trace: Trace, id: EventId): Detail {
  return trace.extra(id) as Detail; // of a transport's step
}
