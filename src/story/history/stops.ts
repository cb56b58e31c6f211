/** Where Next and Back stop: at the narrator's moments, and at every fact that no moment covers. */

import type { Pieces } from '../../core/base/pieces.ts';
import type { TrueTime } from '../../core/model/scenario.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { isSkipped } from '../marks/marked-moments.ts';
import { adjacentMoment } from '../moments/moments.ts';
import { factsOf } from './facts.ts';

/** The next (`1`) or previous (`-1`) stop from `at`. */
export function* adjacentStop(run: Simulation, at: TrueTime, direction: 1 | -1): Pieces<TrueTime | undefined> {
  const moment = yield* adjacentMoment(run, at, direction);
  const facts = factsOf(run).filter((fact) => (fact.stop - at) * direction > 0 && !isSkipped(run, fact.at));
  const times = [...facts.map(({ stop }) => stop), ...(moment ? [moment.at] : [])];
  return times.sort((a, b) => (a - b) * direction)[0];
}
