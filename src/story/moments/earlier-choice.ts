/** The moments of the runs that a run was edited from. */

import type { Pieces } from '../../core/base/pieces.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { extraRun } from '../extra-run.ts';
import type { Moment } from './moment-type.ts';

/** All sentences of a run, and the moments among them. */
export interface Choice {
  readonly all: readonly Moment[];
  readonly chosen: readonly Moment[];
}

export type Choose = (run: Simulation) => Pieces<Choice>;

/** undefined: that run cannot be computed. */
export function* earlierChoice(run: Simulation, scenario: Scenario, choose: Choose): Pieces<Choice | undefined> {
  const earlier = yield* extraRun(run, scenario);
  return earlier && (yield* choose(earlier));
}
