/** Computes a run in steps that are bounded by the clock: the same events may take a hundred times as long as others. */

import type { TrueTime } from '../core/model/scenario.ts';
import { advance, type Simulation } from '../core/sim/engine/simulation.ts';
import { timeLeft } from '../scheduling/scheduler.ts';

/** Real ms since any fixed moment. */
export type Stopwatch = () => number;

/** Advances until `until` is reached or about `ms` real milliseconds have passed. */
export function advanceFor(
  simulation: Simulation,
  until: TrueTime,
  ms: number,
  now: Stopwatch = () => performance.now(),
): Simulation {
  const end = now() + ms;
  return advance(simulation, until, () => now() >= end);
}

/** A task for the scheduler: the whole run, or as much of it as its limits allow. */
export function* toEnd(simulation: Simulation): Generator<undefined, Simulation> {
  let known = simulation;
  while (known.status === 'running') {
    known = advanceFor(known, known.scenario.duration, timeLeft());
    yield;
  }
  return known;
}
