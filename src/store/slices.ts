/** Computing a run without holding up the page: in slices that end by the clock. */
import type { TrueTime } from '../sim/scenario.ts';
import { advance, noteTime, type Simulation } from '../sim/simulation.ts';

/** Real ms of a slice: the run is told after each how long it took. */
const SLICE_MS = 1;

/** Real ms, from anywhere. */
export type Stopwatch = () => number;

/** Runs on until `until` is known or about `ms` real milliseconds are over. */
export function advanceFor(
  simulation: Simulation,
  until: TrueTime,
  ms: number,
  now: Stopwatch = () => performance.now(),
): Simulation {
  const start = now();
  let known = simulation;
  for (let before = start; ; ) {
    const end = before + SLICE_MS;
    const further = advance(known, until, () => now() >= end);
    if (further === known) return known;
    const after = now();
    noteTime(known, further, after - before);
    known = further;
    if (after - start >= ms) return known;
    before = after;
  }
}
