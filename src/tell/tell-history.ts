/** Tells the history chapter by chapter, and goes on with the last one while a run is watched past its end. */

import { atOnce } from '../core/base/at-once.ts';
import type { Pieces } from '../core/base/pieces.ts';
import type { TrueTime } from '../core/model/scenario.ts';
import type { Simulation } from '../core/sim/engine/simulation.ts';
import { markedMoments } from '../story/marks/marked-moments.ts';
import { chooseMoments } from '../story/moments/choose-moments.ts';
import { faultOccurrencesAt, isRequired } from '../story/moments/fault-occurrences.ts';
import { type HistoryRow, historyOf, historyUpTo } from '../story/moments/history.ts';
import { processesIn, valuesIn } from '../story/moments/labels.ts';
import { type Moment, momentOfInstant } from '../story/moments/moment.ts';
import { chapterAt, sentencesIn, spanAt } from '../story/moments/moments.ts';
import type { TimeSpan } from '../story/view/time-span.ts';

export interface ToldRow extends HistoryRow {
  /** Its title names no process and no value, or an earlier row has that title for another sentence. */
  readonly isTitleVague: boolean;
}

/** The rows of one chapter. */
export interface HistoryPart extends TimeSpan {
  readonly rows: readonly ToldRow[];
  /** The run ended at `to`, so more time may add rows. */
  readonly isOpen: boolean;
  /** Of an open part past the planned end: all sentences before `to`, so that none is written twice. */
  readonly sentences?: readonly Moment[] | undefined;
}

/** The part around `at`, of a run that ends as it is written. */
export function* plannedPart(run: Simulation, at: TrueTime): Pieces<HistoryPart> {
  const { from, to, moments } = yield* chapterAt(run, at);
  return { from, to, rows: rowsOf(run, moments, { from, to }), isOpen: to >= run.reached };
}

/**
 * The part around `at`, of `run`, which is `planned` with more time. It has the rows that a longer `duration` would give,
 * but no outcome is judged. `known`: the same part, as it was told of a shorter run.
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
  yield;
  return { from, to, rows: rowsOf(run, moments, span), isOpen, sentences: isOpen ? sentences : undefined };
}

/** `known` up to `at`, where `run` has a new fault or request, with the rows of that instant. */
export function pressedPart(run: Simulation, known: HistoryPart, at: TrueTime): HistoryPart {
  const earlier = historyUpTo(known.rows, at - 1);
  const hasFault = at <= run.reached && faultOccurrencesAt(run, at).some((one) => isRequired(run, one));
  const moment = hasFault ? atOnce(momentOfInstant(run, at)) : undefined;
  const rows = [...earlier, ...historyOf(run, moment ? [moment] : [], at, at)];
  return { ...known, rows: [...earlier, ...toldRows(run, rows, earlier.length)] };
}

function rowsOf(run: Simulation, moments: readonly Moment[], { from, to }: TimeSpan): readonly ToldRow[] {
  return toldRows(run, historyOf(run, moments, from, to));
}

function toldRows(run: Simulation, rows: readonly HistoryRow[], first = 0): readonly ToldRow[] {
  return rows.slice(first).map((row, index) => {
    const { title, text } = row;
    const hasSubject = processesIn(run, [title]).length + valuesIn(run, [title]).length > 0;
    const isTaken = rows.some((other, place) => place < first + index && other.title === title && other.text !== text);
    return { ...row, isTitleVague: text !== title && (!hasSubject || isTaken) };
  });
}
