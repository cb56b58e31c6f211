/** Computes a found run, and what is said about it. */

import type { Pieces } from '../../../core/base/pieces.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { GOAL } from '../../../core/sim/goal/goal.ts';
import { statedMatches, tellMatch } from '../../../story/goal.ts';
import { doubtsAbout, type Loophole } from '../../../story/loopholes.ts';
import { leadUp } from '../../../story/moments/lead-up.ts';
import { type Moment, reachingSentence } from '../../../story/moments/moment.ts';
import { withNames } from '../../../story/names.ts';
import type { ExploreResult } from '../search-jobs/explore-worker.ts';
import { foundRun } from '../search-jobs/found-run.ts';

export interface ToldResult {
  readonly run: Simulation;
  /** The goal's sentence; undefined for a failure. */
  readonly reached: string | undefined;
  readonly loopholes: readonly Loophole[];
  readonly moments: readonly Moment[];
}

export function* tellResult(result: ExploreResult): Pieces<ToldResult | undefined> {
  const run = yield* foundRun(result.text);
  if (run === undefined) return undefined;
  const { at } = result;
  const match = statedMatches(run).find((one) => one.situation === GOAL && one.at === at);
  const reached = match && withNames(run, tellMatch(run, match, true, reachingSentence(run, match)));
  const loopholes = match === undefined ? [] : yield* doubtsAbout(run);
  return { run, reached, loopholes, moments: yield* leadUp(run, at) };
}
