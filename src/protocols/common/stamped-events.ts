/** Finds the events in a trace that processes stamped with their own logical clocks. */
import type {
  ClockValue,
  EventId,
  MessageQuery,
  ProcessId,
  Selection,
  StampDetail,
  Target,
  Trace,
} from '../toolkit.ts';
import { clockText, isStamp, present, stampOf } from '../toolkit.ts';

export interface StampedEvent<Value extends ClockValue> extends StampDetail<Value> {
  /** The `stamp` step event. */
  readonly event: EventId;
  readonly lane: number;
  readonly process: ProcessId;
}

/** Enough for a sentence, and few enough to be in view together. */
const MAX_STAMPS = 16;

/** The last stamped events among the trace's first `events` events, the latest first. */
export function recentStamps<Value extends ClockValue>(
  trace: Trace,
  events = trace.length,
  most = MAX_STAMPS,
): readonly StampedEvent<Value>[] {
  const found: StampedEvent<Value>[] = [];
  for (let event = Math.min(events, trace.length) - 1; event >= 0 && found.length < most; event -= 1) {
    if (isStamp(trace, event)) found.push(stampAt(trace, event));
  }
  return found;
}

export function stampAt<Value extends ClockValue>(trace: Trace, event: EventId): StampedEvent<Value> {
  const detail = trace.extra(event) as StampDetail<Value>; // the detail of a `stamp` step
  const lane = trace.lane(event);
  return { ...detail, event, lane, process: present(trace.lanes[lane], 'process of the lane') };
}

/** The send event of a message. `to` is this message's receiver, also in a broadcast. */
export function stampOfSend<Value extends ClockValue>(trace: Trace, send: EventId): StampedEvent<Value> {
  const stamp = stampAt<Value>(trace, present(stampOf(trace, send), 'stamp of a send'));
  return { ...stamp, to: present(trace.lanes[trace.to(send)], 'receiver') };
}

/** The timestamp in a message. Under a changed rule it need not be that of its send event. */
export function carriedBy(trace: Trace, send: EventId): ClockValue {
  return (trace.extra(send) as { readonly stamp: ClockValue }).stamp; // the payload of a `Message`
}

export function lastStampOf<Value extends ClockValue>(trace: Trace, lane: number): StampedEvent<Value> | undefined {
  for (let counter = trace.tickCount(lane); counter > 0; counter -= 1)
    if (isStamp(trace, trace.tick(lane, counter))) return stampAt(trace, trace.tick(lane, counter));
  return undefined;
}

/** By the kernel's clocks, which no flaw affects. */
export function leadsTo(trace: Trace, cause: EventId, effect: EventId): boolean {
  const lane = trace.lane(cause);
  return trace.vector(cause, lane) <= trace.vector(effect, lane);
}

/** The message of a receive event. */
export function messageTo({ from, process, received = 0 }: StampedEvent<ClockValue>): MessageQuery {
  const where = ({ stamp }: { readonly stamp: ClockValue }) => clockText(stamp) === clockText(received);
  return { type: 'Message', from, to: process, where };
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
