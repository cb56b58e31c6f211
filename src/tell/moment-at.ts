/** The moment at a time, for files and commands, which can wait for the outcome. */

import type { Pieces } from '../core/base/pieces.ts';
import type { TrueTime } from '../core/model/scenario.ts';
import type { Simulation } from '../core/sim/engine/simulation.ts';
import type { Moment } from '../story/moments/moment.ts';
import { isAtEnd, momentShownAt } from '../story/moments/shown-moment.ts';
import { type Ending, tellRun } from './tell-run.ts';

/** What the player says with the playhead at `at`. */
export function* shownMoment(run: Simulation, at: TrueTime): Pieces<Moment | undefined> {
  return yield* momentShownAt(run, at, (yield* endingAt(run, at))?.outcome);
}

/** undefined before the end. */
export function* endingAt(run: Simulation, at: TrueTime): Pieces<Ending | undefined> {
  return isAtEnd(run, at) ? (yield* tellRun(run, { ending: true })).ending : undefined;
}
