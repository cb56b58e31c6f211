/** Tells a run: all that the page, the commands and a site say about it, beyond its trace. */

import { memoizePieces } from '../core/base/memoize.ts';
import type { Pieces } from '../core/base/pieces.ts';
import type { Scenario, TrueTime } from '../core/model/scenario.ts';
import type { Simulation } from '../core/sim/engine/simulation.ts';
import { type Answer, answerOf, answerToEdit } from '../story/answer/answer.ts';
import { keepRun } from '../story/extra-run.ts';
import type { Moment } from '../story/moments/moment.ts';
import { allMoments, type Chapter, chapterAt } from '../story/moments/moments.ts';
import { findOutcome, type Outcome } from '../story/outcome/outcome.ts';

/** Plain data. It has the parts that were wanted. Its texts name processes by id. */
export interface ToldRun {
  /** A run that is still being computed has none, and no answer. */
  readonly outcome?: Outcome | undefined;
  readonly chapter?: Chapter | undefined;
  /** Of all chapters. The outcome is the last. */
  readonly moments?: readonly Moment[] | undefined;
  readonly answer?: Answer | undefined;
}

export interface Wanted {
  readonly outcome?: boolean | undefined;
  /** The moments around this time. Most runs have one chapter. */
  readonly chapterAt?: TrueTime | undefined;
  readonly moments?: boolean | undefined;
  readonly answer?: AnswerWanted | undefined;
}

interface AnswerWanted {
  /** The scenario without the last edit. Without one, the run is compared with the run without the user's faults. */
  readonly before?: Scenario | undefined;
  /** It is compared as it is. Otherwise it gets the time and the work that the page has added to the edited run. */
  readonly isExact?: boolean;
}

/**
 * `deliver` gets all that is known after each stage. A part that was told before costs nothing, and all parts share their
 * hidden runs (`story/extra-run.ts`).
 */
export function* tellRun(
  run: Simulation,
  wanted: Wanted,
  deliver: (told: ToldRun) => void = () => {},
): Pieces<ToldRun> {
  let told: ToldRun = {};
  const add = (part: ToldRun) => {
    told = { ...told, ...part };
    deliver(told);
  };
  // Its edits are compared with it.
  keepRun(run);
  if (wanted.outcome) add({ outcome: yield* findOutcome(run) });
  if (wanted.chapterAt !== undefined) add({ chapter: yield* chapterAt(run, wanted.chapterAt) });
  if (wanted.moments) add({ moments: yield* allMoments(run) });
  if (wanted.answer && run.status !== 'running') add({ answer: yield* answerTo(run, wanted.answer) });
  return told;
}

/** The latest of each run, so that Undo finds it. */
const keptAnswer = memoizePieces(answerToEdit, (run, before) => [run, before]);

function answerTo(run: Simulation, { before, isExact }: AnswerWanted): Pieces<Answer> {
  return isExact || before === undefined ? answerOf(run, before) : keptAnswer(run, before);
}
