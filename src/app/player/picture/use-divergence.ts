/** Finds where two runs diverge, as a task of the scheduler. */

import type { Pieces } from '../../../core/base/pieces.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { isSameScenario } from '../../../core/sim/staging/written.ts';
import { useTask } from '../../../scheduling/use-task.ts';
import { type Divergence, divergenceOf, findDivergence } from '../../../story/path/divergence.ts';

interface Comparison {
  /** undefined: they are the same as far as they were compared. */
  readonly found: Divergence | undefined;
  /** Both runs have ended, and have been compared. */
  readonly isFinal: boolean;
}

const NOT_YET: Comparison = { found: undefined, isFinal: false };
/** Runs of up to so many events are compared while they grow; longer ones when both have ended. */
const LIVE_EVENTS = 20_000;

export function useDivergence(before: Simulation, now: Simulation): Comparison {
  // A result for other runs is not returned, because its event ids would be wrong.
  return useTask([before, now], compare).value ?? NOT_YET;
}

function* compare(before: Simulation, now: Simulation): Pieces<Comparison> {
  const isFinal = before.status !== 'running' && now.status !== 'running';
  if (isSameScenario(before.scenario, now.scenario)) return { found: undefined, isFinal };
  const until = Math.min(before.reached, now.reached);
  if (Math.max(before.trace.countAt(until), now.trace.countAt(until)) <= LIVE_EVENTS)
    return { found: divergenceOf(before, now), isFinal };
  return isFinal ? { found: yield* findDivergence(before, now), isFinal } : NOT_YET;
}
