/** Computing a run without holding up the page: in slices as small as what happens in them is costly. */
import type { TrueTime } from '../sim/scenario.ts';
import { advance, noteTime, type Simulation } from '../sim/simulation.ts';

/** Work of the first slice: little enough for the costliest steps. */
const FIRST_SLICE = 32;
/** A slice may take up this share of the time that is left. */
const SHARE = 0.5;
/** A slice does at most so many times the work of the one before. */
const GROWTH = 4;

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
  let work = FIRST_SLICE;
  for (let before = start; ; ) {
    const further = advance(known, until, work);
    if (further === known) return known;
    const after = now();
    noteTime(known, further, after - before);
    known = further;
    const left = ms - (after - start);
    if (left <= 0) return known;
    work = nextSlice(work, after - before, left * SHARE);
    before = after;
  }
}

/** As much work as takes `wantedMs`, going by the `work` that took `tookMs`. */
function nextSlice(work: number, tookMs: number, wantedMs: number): number {
  const fitting = tookMs <= 0 ? Number.POSITIVE_INFINITY : (work * wantedMs) / tookMs;
  return Math.max(1, Math.floor(Math.min(fitting, work * GROWTH)));
}
