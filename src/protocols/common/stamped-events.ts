/** Finds the events in a trace that processes stamped with their own logical clocks. */

import { type ClockValue, isStamp, type StampDetail, stampOf } from '../../core/sim/trace/logical-clock.ts';
import type { Trace } from '../../core/sim/trace/trace.ts';
import type { EventId } from '../../core/sim/trace/trace-event.ts';
import type { Selection, Target } from '../../story/view/selection.ts';

export interface StampedEvent<Value extends ClockValue> {
  /** The `stamp` step event. */
  readonly event: EventId;
  readonly lane: number;
  readonly stamp: Value;
}

/** The last `most` stamped events among the trace's first `events` events, oldest first. */
export function stampedEvents<Value extends ClockValue>(
  trace: Trace,
  events: number,
  most: number,
): readonly StampedEvent<Value>[] {
  const found: StampedEvent<Value>[] = [];
  for (let event = Math.min(events, trace.length) - 1; event >= 0 && found.length < most; event -= 1) {
    if (isStamp(trace, event)) found.push(stampAt(trace, event));
  }
  return found.reverse();
}

export function stampAt<Value extends ClockValue>(trace: Trace, event: EventId): StampedEvent<Value> {
  const { value } = trace.extra(event) as StampDetail<Value>; // protocols that stamp put it there
  return { event, lane: trace.lane(event), stamp: value };
}

/** The stamp of the send event whose message `event` received; undefined: it received none. */
export function sentBy(trace: Trace, event: EventId): EventId | undefined {
  const receive = trace.cause(event);
  const send = receive >= 0 && trace.kind(receive) === 'receive' ? trace.cause(receive) : -1;
  return send < 0 ? undefined : stampOf(trace, send);
}

/** The stamps of the two events that are selected, where they have any. */
export function chosenStamps(trace: Trace, selection: Selection): readonly EventId[] {
  if (selection?.kind !== 'event') return [];
  const events = [selection.event, selection.other].filter((event) => event !== undefined && event < trace.length);
  return events.flatMap((event) => stampOf(trace, event as EventId) ?? []);
}

/** The selection after a click on `event`. Clicks alternate between a first event and a second to compare it with. */
export function afterPress(selection: Selection, event: EventId): Target {
  const first = selection?.kind === 'event' && selection.other === undefined ? selection.event : undefined;
  return first === undefined || first === event
    ? { kind: 'event', event }
    : { kind: 'event', event: first, other: event };
}
