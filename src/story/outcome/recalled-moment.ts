/** Finds the earlier moment that a bad outcome tells of. At the end of the run, the figure shows that moment. */

import type { Pieces } from '../../core/base/pieces.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { withMarks } from '../marks/marked-moments.ts';
import { aboutOf } from '../moments/about.ts';
import { isSlide } from '../moments/fit.ts';
import { type Moment, momentOfInstant } from '../moments/moment.ts';
import { sentencesIn, spanAt } from '../moments/moments.ts';
import { firstBroken } from '../standing.ts';
import { toldOutcome } from './account.ts';

const cache = new WeakMap<Simulation, Moment | undefined>();

/** undefined: `shown` is no outcome, or the end of the run is its picture, as for work that is still undone. */
export function* recalledMoment(run: Simulation, shown: Moment | undefined): Pieces<Moment | undefined> {
  const isBad = shown?.result === 'broken' || shown?.result === 'allowed';
  // An author's marks belong to the picture of the end.
  const isMarked = shown?.marks?.some(({ at }) => at === shown.at);
  if (!isBad || shown.event !== undefined || shown.weight === 'key' || isMarked) return undefined;
  if (!cache.has(run)) cache.set(run, yield* findRecalled(run, shown));
  const recalled = cache.get(run);
  return recalled && recalled.at < run.reached ? recalled : undefined;
}

function* findRecalled(run: Simulation, outcome: Moment): Pieces<Moment | undefined> {
  const hasOwnHarm = run.status === 'finished' && toldOutcome(run)?.result === 'allowed';
  // In the gallery, such a sentence was written for the picture of the end.
  if (hasOwnHarm && isSlide(run)) return undefined;
  const broken = firstBroken(run);
  const found =
    broken?.type === 'safety' && broken.at !== null
      ? yield* momentOfInstant(run, broken.at)
      : hasOwnHarm && (yield* likeliestHarm(run, outcome));
  return found ? withMarks(run, found) : undefined;
}

/** The first of the harms that share the most processes and values with the outcome. */
function* likeliestHarm(run: Simulation, outcome: Moment): Pieces<Moment | undefined> {
  const { from, to } = spanAt(run, 0);
  const dataOf = (moment: Moment) => [...aboutOf(run, moment).processes, ...aboutOf(run, moment).values];
  const shared = (moment: Moment) => dataOf(moment).filter((one) => dataOf(outcome).includes(one)).length;
  const harms = (yield* sentencesIn(run, from, to)).filter(({ weight }) => weight === 'harm');
  return harms.slice(0, MAX_COMPARED).sort((a, b) => shared(b) - shared(a))[0];
}

const MAX_COMPARED = 20;
