/** Computing a run without holding up the page: in slices as small as what happens in them is costly. */
import type { TrueTime } from '../sim/scenario.ts';
import { advance, noteTime, type Simulation } from '../sim/simulation.ts';

/** Work of the first slice: little enough for the costliest steps. */
const FIRST_SLICE = 4;
/** Real ms of a slice: while garbage is collected the same work may take ten times as long. */
const SLICE_MS = 1;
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
    if (after - start >= ms) return known;
    work = Math.ceil(work * Math.min(SLICE_MS / (after - before), GROWTH));
    before = after;
  }
}
