/** Tells how a found run gets to its goal or failure. */
import { replaced } from '#say';
import { held } from '#strings/world.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { holdAt } from '../../core/hand/play.ts';
import type { TrueTime } from '../../core/model/scenario.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { statedMatches } from '../goal.ts';
import { evidenceAmong } from './decision-telling.ts';
import { type Moment, worded } from './moment-type.ts';
import { readChapter, sentencesIn } from './moments.ts';

/** So many of the events that a goal rests on are listed. */
const LAST_EVIDENCE = 6;

/** The moments up to `at`, and the events that the result rests on. A search leaves no needless move, so under a hold none is skipped. */
export function* leadUp(run: Simulation, at: TrueTime): Pieces<readonly Moment[]> {
  const { moments } = yield* readChapter(run, { from: 0, to: at });
  const all = yield* sentencesIn(run, 0, Math.min(at, run.reached - 1));
  const evidence = statedMatches(run).flatMap(({ events }) => events.slice(-LAST_EVIDENCE));
  const times = new Set([
    at,
    ...[...moments, ...evidenceAmong(run, all)].map((one) => one.at),
    ...evidence.map((event) => run.trace.at(event)),
  ]);
  const told = all.filter((one) => times.has(one.at) || holdAt(run.scenario, one.at) !== undefined);
  return (
    [...told, ...moments.filter((one) => one.at >= run.reached)]
      // The reader of a list has nothing to press.
      .map((one) => ({ ...one, ...worded(replaced(one.said, held)) }))
      .filter(({ text }) => text !== '')
  );
}
