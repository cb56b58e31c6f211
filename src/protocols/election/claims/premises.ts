/** Both algorithms take silence for a crash. That is right only while every answer comes in time. */
import type { EventId, LiveWorld, TraceEvent } from '../../toolkit.ts';

export interface Timing {
  /** The latest fault, until its effect shows that it is harmless. */
  readonly fault: EventId | null;
  /** Why an answer may have been late. */
  readonly excuse: string | undefined;
}

export const TIMELY: Timing = { fault: null, excuse: undefined };
export const TIMING_EVENTS = ['fault', 'crash', 'restart', 'timer', 'lost'];

const OTHER_FAULT = 'a fault may have made a living process look crashed';

export function observeTiming(timing: Timing, { transport }: LiveWorld, event: TraceEvent): Timing {
  const { fault, excuse } = timing;
  if (excuse !== undefined) return timing;
  if (event.kind === 'lost' && event.reason !== 'crashed') return { fault, excuse: 'a message was lost' };
  // The link has backed off while the process was down, and new messages wait behind the unacknowledged ones.
  if (event.kind === 'restart' && transport !== 'datagram')
    return { fault, excuse: 'after a restart, a reliable link may deliver late' };
  if (event.kind === 'fault' && event.phase === 'begin')
    return { fault: event.id, excuse: fault === null ? undefined : OTHER_FAULT };
  return event.cause === fault && isHarmless(event) ? TIMELY : timing;
}

function isHarmless(event: TraceEvent): boolean {
  if (event.kind === 'timer') return event.timer === 'elect' || event.timer === 'check';
  return event.kind === 'crash' || event.kind === 'restart';
}

export function whyUntimely({ fault, excuse }: Timing, { model, mayBeLate }: LiveWorld): string | undefined {
  if (
    mayBeLate ||
    model.timing === 'asynchronous' ||
    (model.timing === 'partially-synchronous' && (model.gst ?? 0) > 0)
  )
    return 'delays had no bound';
  return excuse ?? (fault === null ? undefined : OTHER_FAULT);
}
