/** Tells how a found run gets to its goal or failure. */
import { held } from '#strings/world.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { holdAt } from '../../core/hand/play.ts';
import type { TrueTime } from '../../core/model/scenario.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { stagesOf } from '../goal.ts';
import type { Moment } from './moment.ts';
import { readChapter, sentencesIn } from './moments.ts';

/** The moments up to `at`. A search leaves no needless move, so under a hold none is skipped. */
export function* leadUp(run: Simulation, at: TrueTime): Pieces<readonly Moment[]> {
  const { moments } = yield* readChapter(run, { from: 0, to: at });
  const isListed = (time: TrueTime) =>
    time === at ||
    holdAt(run.scenario, time) !== undefined ||
    [...moments, ...stagesOf(run)].some((one) => one.at === time);
  const told = (yield* sentencesIn(run, 0, Math.min(at, run.reached - 1))).filter((one) => isListed(one.at));
  return (
    [...told, ...moments.filter((one) => one.at >= run.reached)]
      // The reader of a list has nothing to press.
      .map((one) => ({ ...one, text: one.text.replace(held, '').trim() }))
      .filter(({ text }) => text !== '')
  );
}
