/** Finds the moments for the history chapter by chapter, and goes on while a run is watched past its end. */

import type { Pieces } from '../core/base/pieces.ts';
import type { TrueTime } from '../core/model/scenario.ts';
import type { Simulation } from '../core/sim/engine/simulation.ts';
import { markedMoments } from '../story/marks/marked-moments.ts';
import { chooseMoments } from '../story/moments/choose-moments.ts';
import type { Moment } from '../story/moments/moment.ts';
import { chapterAt, sentencesIn, spanAt } from '../story/moments/moments.ts';
import type { TimeSpan } from '../story/view/time-span.ts';

/** The moments of one chapter. */
export interface HistoryPart extends TimeSpan {
  readonly moments: readonly Moment[];
  /** The run ended at `to`, so more time may add moments. */
  readonly isOpen: boolean;
  /** Of an open part past the planned end: all sentences before `to`, so that none is written twice. */
  readonly sentences?: readonly Moment[] | undefined;
}

/** The part around `at`, of a run that ends as it is written. */
export function* plannedPart(run: Simulation, at: TrueTime): Pieces<HistoryPart> {
  const { from, to, moments } = yield* chapterAt(run, at);
  return { from, to, moments, isOpen: to >= run.reached };
}

/**
 * The part around `at`, of `run`, which is `planned` with more time. It has the moments that a longer `duration` would
 * give, but no outcome is judged. `known`: the same part, as it was told of a shorter run.
 */
export function* watchedPart(
  run: Simulation,
  planned: Simulation,
  at: TrueTime,
  known?: HistoryPart,
): Pieces<HistoryPart> {
  const span = spanAt(run, at);
  const { from, to } = span;
  const isOpen = to >= run.reached;
  const earlier = known ? (known.sentences ?? (yield* sentencesIn(planned, from, known.to - 1))) : [];
  const sentences = [...earlier, ...(yield* sentencesIn(run, known?.to ?? from, isOpen ? to - 1 : to))];
  const moments = yield* markedMoments(run, chooseMoments(run, sentences), span);
  return { from, to, moments, isOpen, sentences: isOpen ? sentences : undefined };
}
