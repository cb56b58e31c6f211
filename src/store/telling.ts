/**
 * Keeps the run's narration (moments, outcome, and the answer to the last edit) up to date. It asks `tellRun` for the
 * missing parts, and stores each in the session.
 */

import { memoize } from '../core/base/memoize.ts';
import type { Pieces } from '../core/base/pieces.ts';
import type { Scenario } from '../core/model/scenario.ts';
import type { Simulation } from '../core/sim/engine/simulation.ts';
import { isSameScenario } from '../core/sim/staging/written.ts';
import type { Answer } from '../story/answer/answer.ts';
import { isAnsweredEdit } from '../story/answer/edits.ts';
import { CHAPTER_EVENTS, isChapterComplete, spanAt } from '../story/moments/moments.ts';
import { isAtEnd } from '../story/moments/shown-moment.ts';
import { tellRun, type Wanted } from '../tell/tell-run.ts';
import { currentChapter } from './chapter.ts';
import { rootOf } from './lineage.ts';
import { plannedRun } from './live.ts';
import type { SessionStore } from './session/session.ts';
import { type Session, type SessionNow, shownRun } from './session/state.ts';
import type { Told } from './told.ts';
import type { UndoEntry } from './undo.ts';

/** The narration of `run`. undefined if the stored narration belongs to another run. */
export function narrationOf(state: Session, run: Simulation): Told | undefined {
  return state.told?.run === plannedRun(state, run) ? state.told : undefined;
}

/**
 * The parts of the narration to compute next; undefined: none for now. During a drag, only the outcome is computed, and
 * only if the playhead is at the end.
 */
export function missingNarration(state: SessionNow): Wanted | undefined {
  const run = plannedRun(state, state.draft);
  const cursor = Math.min(state.cursor, run.scenario.duration);
  const told = narrationOf(state, run);
  if (told?.hasFailed) return undefined;
  const hasEnded = run.status !== 'running';
  const outcome = hasEnded && told?.outcome === undefined && !isFarAhead(state);
  if (state.isDragging) return outcome && isAtEnd(run, cursor) ? { outcome } : undefined;
  const lacksChapter = currentChapter(state) === undefined && isChapterComplete(run, cursor);
  // If the run continues past the playhead's chapter, compute that chapter's moments first, without the outcome.
  if (lacksChapter && spanAt(run, cursor).to < run.reached) return { chapterAt: cursor };
  const lacksAnswer = hasEnded && !state.isResultHidden && answerIn(state, run) === undefined;
  const answer = lacksAnswer ? answerWanted(state) : undefined;
  // The answer to an edit comes before the moments, because the user is waiting for it.
  if (answer !== undefined) return { outcome, answer };
  return outcome || lacksChapter ? { outcome, chapterAt: lacksChapter ? cursor : undefined } : undefined;
}

/** Whether the run is playing and is computed more than a chapter ahead, and no edit needs an answer. */
export function isFarAhead(state: SessionNow): boolean {
  const { trace } = plannedRun(state);
  const isAhead = state.playing && trace.length - trace.countAt(state.cursor) > CHAPTER_EVENTS;
  return isAhead && !state.isDragging && answerWanted(state) === undefined;
}

/** The answer to the last edit, if it has been computed. */
export function answerIn(state: Session, run: Simulation): Answer | undefined {
  const told = narrationOf(state, run);
  const wanted = answerWanted(state);
  return wanted && told?.before === wanted.before ? told?.answer : undefined;
}

/** Computes the `wanted` parts of the narration and stores them in the session. An edit cancels it. */
export function* tellSession(session: SessionStore, wanted: Wanted): Pieces {
  const run = plannedRun(session.getState(), session.getState().draft);
  const { scenario, reached } = run;
  const telling = tellRun(run, wanted, ({ outcome, chapter, answer }) => {
    const state = session.getState();
    // Each update costs a render, so unless the playhead is at the end, store the outcome together with the next part.
    const hasNext = wanted.chapterAt !== undefined || wanted.answer !== undefined;
    if (hasNext && !chapter && !answer && !isAtEnd(run, state.cursor)) return;
    const told = {
      ...narrationOf(state, run),
      run,
      ...(outcome && { outcome }),
      ...(answer && { answer, ...wanted.answer }),
    };
    session.takeTold({ told, ...(chapter && !answer && { chapter: { ...chapter, scenario, reached } }) });
  });
  try {
    while (isSameScenario(shownRun(session.getState()).scenario, scenario) && !telling.next().done) yield;
  } catch (error) {
    session.takeTold({ told: { ...narrationOf(session.getState(), run), run, hasFailed: true } });
    throw error;
  }
}

/** Memoized, because it is called in every frame. */
const cachedLastEdit = memoize(lastEditOf, ({ past, lineage }, run) => [run.scenario, past, lineage]);

/**
 * The scenario before the last edit, to compare the run with. undefined for a link or a gallery run that has not been
 * edited since it was opened, and for a recording.
 */
export function answerWanted(state: Session): Wanted['answer'] {
  const step = answeredStep(state);
  return step && { before: step.scenario };
}

/** The step of Undo that last changed a fault, a setting or a request. Its label names the edit. */
export function answeredStep(state: Session): UndoEntry | undefined {
  return state.recording === undefined ? cachedLastEdit(state, plannedRun(state)) : undefined;
}

function lastEditOf(state: Session, run: Simulation): UndoEntry | undefined {
  // Replacing the run, for example with one that a search has found, does not count as an edit.
  const isEdit = ({ scenario, lineage, isReplaced }: UndoEntry) =>
    rootOf(lineage) === rootOf(state.lineage) && !isReplaced && isSameSystem(scenario, run.scenario);
  const last = state.past.findLast((one) => !isEdit(one) || isAnsweredEdit(run, one.scenario));
  return last && isEdit(last) ? last : undefined;
}

/**
 * Compares protocol ids, because changing a rule creates a new protocol object but is still an edit. Different code or
 * a different goal counts as a different system.
 */
function isSameSystem(one: Scenario, other: Scenario): boolean {
  return one.protocol === other.protocol && one.code?.text === other.code?.text && one.goal === other.goal;
}
