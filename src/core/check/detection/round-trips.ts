/** Estimates how other timeouts would have performed, from the round trips in a run. */

import { countWhile } from '../../base/count-while.ts';
import type { Micros, TrueTime } from '../../model/scenario.ts';
import type { Scan } from '../../model/trace/scan.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { EventId } from '../../model/trace/trace-event.ts';

export interface RoundTrip {
  readonly sentAt: TrueTime;
  /** The time from the send to the first reply; null if none has arrived. */
  readonly took: Micros | null;
}

/** Collects requests in send order, matching replies by client and request number. */
export function scanRoundTrips(): Scan<readonly RoundTrip[]> {
  const trips: { sentAt: TrueTime; took: Micros | null }[] = [];
  const byRequest = new Map<string, number>();
  const read = (trace: Trace, id: EventId) => {
    const kind = trace.kind(id);
    if (kind !== 'send' && kind !== 'receive') return;
    const type = trace.word(id);
    const key = `${trace.lane(id)} ${(trace.extra(id) as { readonly request?: unknown }).request}`;
    if (kind === 'send' && type === 'Request') {
      byRequest.set(key, trips.length);
      trips.push({ sentAt: trace.at(id), took: null });
    } else if (kind === 'receive' && type === 'Reply') {
      const trip = trips[byRequest.get(key) ?? -1];
      if (trip !== undefined && trip.took === null) trip.took = trace.at(id) - trip.sentAt;
    }
  };
  return { read, result: () => [...trips] };
}

/** The trade-off of one timeout value. */
interface TimeoutChoice {
  readonly timeout: Micros;
  /** The share of answered requests that took longer. Each would have been a false suspicion. */
  readonly falseShare: number;
  /** The mean time from a crash at a uniformly random moment until the next request times out. */
  readonly detection: Micros;
}

export function timeoutChoices(trips: readonly RoundTrip[], timeouts: readonly Micros[]): readonly TimeoutChoice[] {
  const took = answeredAfter(trips);
  const wait = meanWait(trips.map(({ sentAt }) => sentAt));
  return timeouts.map((timeout) => ({
    timeout,
    falseShare: took.length === 0 ? 0 : (took.length - countWhile(took, (time) => time <= timeout)) / took.length,
    detection: wait + timeout,
  }));
}

/** The durations of the answered requests, ascending. */
export function answeredAfter(trips: readonly RoundTrip[]): Int32Array {
  return new Int32Array(trips.filter(({ took }) => took !== null).map(({ took }) => took ?? 0)).sort();
}

/**
 * The mean wait for the next request. A random moment falls into a gap in proportion to its length, and on average
 * halfway.
 */
function meanWait(sends: readonly TrueTime[]): Micros {
  const gaps = sends.slice(1).map((at, index) => at - (sends[index] ?? at));
  const total = gaps.reduce((sum, gap) => sum + gap, 0);
  return total === 0 ? 0 : gaps.reduce((sum, gap) => sum + gap * gap, 0) / 2 / total;
}
