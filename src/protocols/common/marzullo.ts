/** Marzullo's algorithm (Marzullo 1984; RFC 5905 §11.2.1): the smallest interval that most sources agree on. */
import type { ProcessId } from '../toolkit.ts';

/** What the answer of one server allows, both ends included. */
export interface Interval {
  readonly server: ProcessId;
  readonly low: number;
  readonly high: number;
}

/** Where two are shared by as many, the one that is met first; undefined if there is no interval. */
export function mostShared(intervals: readonly Interval[]) {
  let sharing: readonly Interval[] = [];
  // A stretch that most allow begins where one of them begins.
  for (const { low } of intervals) {
    const allowing = intervals.filter((one) => one.low <= low && low <= one.high);
    if (allowing.length > sharing.length) sharing = allowing;
  }
  if (sharing.length === 0) return undefined;
  const low = Math.max(...sharing.map((one) => one.low));
  const high = Math.min(...sharing.map((one) => one.high));
  return { sharing, middle: Math.floor((low + high) / 2), width: high - low };
}
