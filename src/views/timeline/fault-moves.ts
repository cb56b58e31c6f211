/** What moving and stretching a clip makes of its fault. */
import type { Fault, Micros, TrueTime } from '../../sim/scenario.ts';
import { isLasting, type LastingFault } from './fault-kinds.ts';

/** Moves and ends fall on whole milliseconds unless asked otherwise. */
export const SNAP = 1_000;

/** The shortest lasting fault, µs. */
const SHORTEST = 1_000;

/** The fault shifted by `by` µs, its length kept, inside the run. */
export function moveFault(fault: Fault, by: Micros, duration: Micros, snap: Micros): Fault {
  const until = isLasting(fault) ? fault.until : undefined;
  const length = until === undefined ? SHORTEST : until - fault.at;
  const at = within(snapped(fault.at + by, snap), 0, Math.max(duration - length, fault.at));
  return until === undefined ? { ...fault, at } : ({ ...fault, at, until: at + length } as Fault); // `until` is only here where the kind has it
}

/** The fault with its start or end at `at`; its end pulled past the end of the run means for good. */
export function stretchFault(fault: Fault, edge: 'from' | 'to', at: TrueTime, duration: Micros, snap: Micros): Fault {
  const wanted = snapped(at, snap);
  if (!isLasting(fault)) return { ...fault, at: within(wanted, 0, duration) };
  if (edge === 'from') return { ...fault, at: within(wanted, 0, (fault.until ?? duration) - SHORTEST) };
  if (wanted >= duration) return forGood(fault);
  return { ...fault, until: Math.max(wanted, fault.at + SHORTEST) };
}

function forGood(fault: LastingFault): Fault {
  const { until: _, ...rest } = fault;
  return rest as Fault; // every lasting kind may be without an end
}

function snapped(at: number, snap: Micros): Micros {
  return Math.round(at / snap) * snap;
}

function within(value: number, least: number, most: number): number {
  return Math.min(Math.max(value, least), Math.max(most, least));
}
