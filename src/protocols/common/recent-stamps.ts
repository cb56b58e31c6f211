/** Reads the timestamped events of a run, for the sentences of logical clocks. */
import { present } from '../../core/base/assert.ts';
import type { EventId, MessageQuery, ProcessId, Trace } from '../../core/sim/define.ts';
import { type ClockValue, clockText, isStamp, type StampDetail } from '../../core/sim/trace/logical-clock.ts';

export interface Stamped<Value extends ClockValue> extends StampDetail<Value> {
  readonly event: EventId;
  readonly process: ProcessId;
}

/** Enough for a sentence, and few enough to be in view together. */
const MAX_STAMPS = 16;
const MAX_READ = 400;

/** The latest first. */
export function recentStamps<Value extends ClockValue>(trace: Trace): readonly Stamped<Value>[] {
  const stamps: Stamped<Value>[] = [];
  const first = Math.max(trace.length - MAX_READ, 0);
  for (let event = trace.length - 1; event >= first && stamps.length < MAX_STAMPS; event -= 1) {
    if (isStamp(trace, event)) stamps.push(stampAt(trace, event));
  }
  return stamps;
}

export function stampAt<Value extends ClockValue>(trace: Trace, event: EventId): Stamped<Value> {
  const detail = trace.extra(event) as StampDetail<Value>; // the detail of a `stamp` step
  return { ...detail, event, process: present(trace.lanes[trace.lane(event)], 'process of the lane') };
}

export function lastStampOf<Value extends ClockValue>(trace: Trace, lane: number): Stamped<Value> | undefined {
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
export function messageTo({ from, process, received = 0 }: Stamped<ClockValue>): MessageQuery {
  const where = ({ stamp }: { readonly stamp: ClockValue }) => clockText(stamp) === clockText(received);
  return { type: 'Message', from, to: process, where };
}
