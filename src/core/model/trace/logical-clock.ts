/**
 * The logical clock that the page shows. It is the protocol's own if its processes record `stamp` steps, and the
 * kernel's otherwise. All views read it here, so that they agree.
 */
import { memoize } from '../../base/memoize.ts';
import { ticks } from './causality.ts';
import type { Trace } from './trace.ts';
import type { EventId } from './trace-event.ts';

export type ClockKind = 'lamport' | 'vector';
/** The timestamps that the timeline shows. */
export type ShownClock = ClockKind | 'both';
/** A Lamport timestamp, or a vector indexed by lane. */
export type ClockValue = number | readonly number[];

/** The detail of a `stamp` step. */
export interface StampDetail<Value extends ClockValue = ClockValue> {
  readonly value: Value;
  readonly of: 'local' | 'send' | 'receive';
  readonly to?: string;
  readonly from?: string;
  /** The process's clock before the event. */
  readonly before: Value;
  /** The timestamp on the received message. */
  readonly received?: Value;
}

/** An event's timestamp. For a receive event, also the two values it was computed from. */
export interface ClockReadingAt {
  readonly value: ClockValue;
  readonly before?: ClockValue | undefined;
  readonly received?: ClockValue | undefined;
}

export function isStamp(trace: Trace, event: EventId): boolean {
  return event >= 0 && event < trace.length && trace.kind(event) === 'step' && trace.word(event) === 'stamp';
}

/**
 * The `stamp` step for `event`, or undefined if the process did not stamp it. One logical event spans several trace
 * events: the trigger, the stamp and the send, and in a broadcast a trigger and a send for each further receiver.
 */
export function stampOf(trace: Trace, event: EventId): EventId | undefined {
  const kind = trace.kind(event);
  const lane = trace.lane(event);
  const near = kind === 'send' ? event - 1 : kind === 'receive' || kind === 'timer' ? event + 1 : event;
  if (near < 0 || near >= trace.length || trace.lane(near) !== lane) return undefined;
  if (isStamp(trace, near)) return near;
  const timer = Math.min(event, near);
  if (trace.kind(timer) !== 'timer' || trace.kind(timer + 1) !== 'send') return undefined;
  for (let id = timer; id >= 0 && trace.at(id) === trace.at(event); id -= 1)
    if (isStamp(trace, id) && trace.lane(id) === lane) return id;
  return undefined;
}

/** Set `own` if the processes keep this clock themselves. */
export function readClock(trace: Trace, event: EventId, kind: ShownClock, own: boolean): ClockReadingAt | undefined {
  if (own) {
    const stamp = stampOf(trace, event);
    return stamp === undefined ? undefined : (trace.extra(stamp) as StampDetail); // the detail of a `stamp` step
  }
  if (trace.lane(event) < 0 || !ticks(trace, event)) return undefined;
  if (kind === 'vector') return { value: [...trace.vectorOf(event)] };
  const value = trace.lamport(event);
  const send = trace.kind(event) === 'receive' ? trace.cause(event) : -1;
  return send < 0 ? { value } : { value, before: previousLamport(trace, event), received: trace.lamport(send) };
}

function previousLamport(trace: Trace, event: EventId): number {
  const lane = trace.lane(event);
  const counter = trace.vector(event, lane);
  return counter <= 1 ? 0 : trace.lamport(trace.tick(lane, counter - 1));
}

/** How many events of `lane` are in the causal past of `event`, inclusive. With `own`, counts only stamps. */
export function eventsKnown(trace: Trace, event: EventId, lane: number, own: boolean): number {
  const known = trace.vector(event, lane);
  if (!own) return known;
  let stamps = 0;
  for (let counter = 1; counter <= known; counter += 1) if (isStamp(trace, trace.tick(lane, counter))) stamps += 1;
  return stamps;
}

/**
 * An event's vector and Lamport timestamps, such as `[2 2 0] L4`. If the processes keep one of the two clocks
 * themselves, the other is computed from their `stamp` steps only.
 */
export function bothClocksText(trace: Trace, event: EventId, own: boolean): string {
  const stamp = own ? stampOf(trace, event) : undefined;
  if (stamp === undefined) return `${clockText([...trace.vectorOf(event)])} L${trace.lamport(event)}`;
  const { value } = trace.extra(stamp) as StampDetail; // the detail of a `stamp` step
  return typeof value === 'number'
    ? `${clockText(trace.lanes.map((_, lane) => eventsKnown(trace, stamp, lane, true)))} L${value}`
    : `${clockText(value)} L${stampDepths(trace).get(stamp)}`;
}

/** For each `stamp` step, the length of the longest causal chain of stamps that ends at it. */
const stampDepths = memoize((trace: Trace): ReadonlyMap<EventId, number> => {
  const depths = new Map<EventId, number>();
  const latest = new Map<number, number>();
  for (const id of trace.steps('stamp')) {
    const handler = trace.cause(id);
    const sent = handler >= 0 && trace.kind(handler) === 'receive' ? stampOf(trace, trace.cause(handler)) : undefined;
    const depth = Math.max(latest.get(trace.lane(id)) ?? 0, depths.get(sent ?? -1) ?? 0) + 1;
    depths.set(id, depth);
    latest.set(trace.lane(id), depth);
  }
  return depths;
});

/** E.g. `6` or `[2 2 0]`. */
export function clockText(value: ClockValue): string {
  return typeof value === 'number' ? String(value) : `[${value.join(' ')}]`;
}

/** Rewrites each vector in a text from the typed form, `[2,2,0]`, to the displayed form, `[2 2 0]`. */
export function withPlainVectors(text: string): string {
  return text.replace(/\[-?\d+(?:,-?\d+)+\]/g, (vector) => vector.replaceAll(',', ' '));
}

/**
 * Puts non-breaking spaces in vectors, so that a browser or PowerPoint does not wrap inside one. A vector of more than
 * 36 characters may still wrap, because it would not fit on a phone.
 */
export function withUnbrokenVectors(text: string): string {
  return text.replace(/\[[\d ]{3,36}\]/g, (vector) => vector.replaceAll(' ', '\u00a0'));
}
