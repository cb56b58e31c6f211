/** Keeps the session's run told: asks `tellRun` for what is missing, and puts each part into the session. */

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

/** Nothing, if the session has told another run. */
export function toldOf(state: Session, run: Simulation): Told | undefined {
  return state.told?.run === plannedRun(state, run) ? state.told : undefined;
}

/** undefined: the session has all that can be told so far. During a drag, only an outcome at the playhead is wanted. */
export function wantedOf(state: SessionNow): Wanted | undefined {
  const run = plannedRun(state, state.draft);
  const cursor = Math.min(state.cursor, run.scenario.duration);
  const told = toldOf(state, run);
  if (told?.hasFailed) return undefined;
  const hasEnded = run.status !== 'running';
  const outcome = hasEnded && told?.outcome === undefined && !isFarAhead(state);
  if (state.isDragging) return outcome && isAtEnd(run, cursor) ? { outcome } : undefined;
  const lacksChapter = currentChapter(state) === undefined && isChapterComplete(run, cursor);
  // The moments at the playhead do not wait for the outcome of a later chapter.
  if (lacksChapter && spanAt(run, cursor).to < run.reached) return { chapterAt: cursor };
  const lacksAnswer = hasEnded && !state.isResultHidden && answerIn(state, run) === undefined;
  const answer = lacksAnswer ? answerWanted(state) : undefined;
  // The user waits for the answer to a changed experiment.
  if (answer !== undefined) return { outcome, answer };
  return outcome || lacksChapter ? { outcome, chapterAt: lacksChapter ? cursor : undefined } : undefined;
}

/** Whether the run plays, is computed more than a chapter ahead, and no edit waits for its end. */
export function isFarAhead(state: SessionNow): boolean {
  const { trace } = plannedRun(state);
  const isAhead = state.playing && trace.length - trace.countAt(state.cursor) > CHAPTER_EVENTS;
  return isAhead && !state.isDragging && answerWanted(state) === undefined;
}

/** The answer to the last edit, if it is told. */
export function answerIn(state: Session, run: Simulation): Answer | undefined {
  const told = toldOf(state, run);
  const wanted = answerWanted(state);
  return wanted && told?.before === wanted.before ? told?.answer : undefined;
}

/** It stops at an edit. */
export function* tellSession(session: SessionStore, wanted: Wanted): Pieces {
  const run = plannedRun(session.getState(), session.getState().draft);
  const { scenario, reached } = run;
  const telling = tellRun(run, wanted, ({ outcome, chapter, answer }) => {
    const state = session.getState();
    // Each part costs a render, so an outcome that is not at the playhead comes with the next part.
    const hasNext = wanted.chapterAt !== undefined || wanted.answer !== undefined;
    if (hasNext && !chapter && !answer && !isAtEnd(run, state.cursor)) return;
    const told = {
      ...toldOf(state, run),
      run,
      ...(outcome && { outcome }),
      ...(answer && { answer, ...wanted.answer }),
    };
    session.takeTold({ told, ...(chapter && !answer && { chapter: { ...chapter, scenario, reached } }) });
  });
  try {
    while (isSameScenario(shownRun(session.getState()).scenario, scenario) && !telling.next().done) yield;
  } catch (error) {
    session.takeTold({ told: { ...toldOf(session.getState(), run), run, hasFailed: true } });
    throw error;
  }
}

/** Each frame asks for it. */
const lastEdit = memoize(lastEditOf, ({ past, lineage }, run) => [run.scenario, past, lineage]);

/** undefined: a link and a gallery run have no last edit, and a recording cannot be compared. */
export function answerWanted(state: Session): Wanted['answer'] {
  const step = answeredStep(state);
  return step && { before: step.scenario };
}

/** The step of Undo that last changed a fault, a setting or a request. Its label names the edit. */
export function answeredStep(state: Session): UndoEntry | undefined {
  return state.recording === undefined ? lastEdit(state, plannedRun(state)) : undefined;
}

function lastEditOf(state: Session, run: Simulation): UndoEntry | undefined {
  // A run that takes another's place, such as one that a search has found, is no edit of it.
  const isEdit = ({ scenario, lineage, isReplaced }: UndoEntry) =>
    rootOf(lineage) === rootOf(state.lineage) && !isReplaced && isSameSystem(scenario, run.scenario);
  const last = state.past.findLast((one) => !isEdit(one) || isAnsweredEdit(run, one.scenario));
  return last && isEdit(last) ? last : undefined;
}

/** A changed rule is an edit, although it gives the run another protocol object. Other code or another goal is none. */
function isSameSystem(one: Scenario, other: Scenario): boolean {
  return one.protocol === other.protocol && one.code?.text === other.code?.text && one.goal === other.goal;
}
