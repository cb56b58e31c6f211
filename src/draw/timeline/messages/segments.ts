/** The transport's segments in the visible window, each as a pair of events (docs/dev/adr/transport.md). */

import { type Pieces, walk } from '../../../core/base/pieces.ts';
import { isTransportStep } from '../../../core/sim/network/transport/steps.ts';
import type { TrueTime } from '../../../core/sim/scenario.ts';
import type { Trace } from '../../../core/sim/trace/trace.ts';
import type { EventId } from '../../../core/sim/trace/trace-event.ts';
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

/** Calls `visit` for every copy of a segment whose flight touches `window`. */
export function* walkSegments(
  trace: Trace,
  window: TimeSpan,
  reached: TrueTime,
  visit: (flight: SegmentFlight) => void,
): Pieces {
  if (!trace.streams) return;
  const data = new Map<number, Start[]>();
  const acks = new Map<EventId, boolean>();
  const ended = new Set<string>();
  const last = trace.countAt(window.to + trace.longestFlight);
  yield* walk(firstFrom(trace, window.from - trace.longestFlight), last, (id) => {
    const kind = trace.kind(id);
    if (isData(trace, id)) {
      const key = messageOfSegment(trace, id);
      data.set(key, [...(data.get(key) ?? []), { id, copy: detailOf(trace, id).copy ?? 1, ended: false }]);
    } else if (isSegment(trace, id)) acks.set(id, false);
    else if (kind === 'astray' || kind === 'lost' || isTransportStep(trace, id)) {
      const cause = trace.cause(id);
      if (cause < 0) return;
      const copy = kind === 'step' ? (detailOf(trace, id).copy ?? 1) : Math.max(trace.copy(id), 1);
      const ending = kind === 'step' ? 'arrived' : 'lost';
      if (trace.kind(cause) === 'send') {
        const key = keyOfSend(trace, cause);
        // Only a copy's first end counts: a buffered segment has arrived, even if it is discarded later.
        if (!isNew(ended, `${key}/${copy}`)) return;
        const start = data.get(key)?.findLast((one) => one.copy <= copy);
        if (start === undefined) return;
        start.ended = true;
        if (trace.at(start.id) > window.to || trace.at(id) < window.from) return;
        visit({ kind: 'data', start: start.id, end: id, ending, ...lanesOf(trace, start.id), send: cause });
      } else if (acks.has(cause)) {
        acks.set(cause, true);
        if (trace.at(cause) > window.to || trace.at(id) < window.from) return;
        visit({ kind: 'ack', start: cause, end: id, ending, ...lanesOf(trace, cause), send: -1 });
      }
    }
  });
  if (window.to <= reached - trace.longestFlight) return;
  const flying = { end: -1, ending: 'flying', send: -1 } as const;
  for (const start of [...data.values()].flat())
    if (!start.ended && trace.at(start.id) <= window.to)
      visit({ kind: 'data', start: start.id, ...lanesOf(trace, start.id), ...flying });
  for (const [id, done] of acks)
    if (!done && trace.at(id) <= window.to) visit({ kind: 'ack', start: id, ...lanesOf(trace, id), ...flying });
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

function isNew(seen: Set<string>, key: string): boolean {
  const size = seen.size;
  seen.add(key);
  return seen.size > size;
}
