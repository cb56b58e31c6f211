import type { TrueTime } from '../../core/model/scenario.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { findingsAt } from '../../story/findings.ts';
import type { Task } from './lesson.ts';
import { isTrue } from './truth.ts';

/**
 * A time at which the condition of a solved task turns true, found by bisection. If it is true from the start, it asks
 * that something never happens, which only the end of the run shows.
 */
export function solvedAt({ solved }: Task, run: Simulation): TrueTime {
  const { trace, scenario, protocol, reached } = run;
  const isSolvedBy = (at: TrueTime) =>
    isTrue(solved, { scenario, protocol, ...findingsAt(run, at), trace: trace.prefix(trace.countAt(at)) });
  if (isSolvedBy(0)) return reached;
  let early = 0;
  let late = reached;
  while (late - early > 1) {
    const middle = Math.floor((early + late) / 2);
    if (isSolvedBy(middle)) late = middle;
    else early = middle;
  }
  return late;
}
