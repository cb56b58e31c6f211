/** What playback does to the session: it moves the playhead, and computes the run ahead of it. */

import { atOnce } from '../core/base/at-once.ts';
import type { Pieces } from '../core/base/pieces.ts';
import type { TrueTime } from '../core/model/scenario.ts';
import { isSameScenario } from '../core/sim/staging/written.ts';
import { newsAt } from '../story/moments/status.ts';
import { dragHorizon } from '../story/view/view.ts';
import { currentChapter } from './chapter.ts';
import { runAfterEdit } from './follow-edit.ts';
import { tellHistory, untoldTime } from './history.ts';
import { comesToRest, goesOn, isAtLimit, isPastEnd, longerRun, plannedRun, stretchOf } from './live.ts';
import { endOfPlaying, nextRest } from './session/moving.ts';
import type { SessionStore } from './session/session.ts';
import { isCatchingUp, isStopped, type SessionNow, shownRun } from './session/state.ts';
import { isFarAhead, missingNarration, tellSession } from './telling.ts';
import { firstEventAt, isAfterMoments, rateOf, readingMs } from './tempo.ts';

/** The interface that playback drives. The page calls `move` in each frame, and `compute` in the scheduler's slices. */
export interface Player {
  readonly subscribe: (listener: () => void) => () => void;
  readonly isPlaying: () => boolean;
  readonly move: (elapsedMs: number) => void;
  readonly needsComputing: () => boolean;
  /** Whether the remaining computation can be postponed, because nothing on the page needs it yet. */
  readonly canWait?: () => boolean;
  /** Computes for about `ms` real milliseconds. */
  readonly compute: (ms: number) => void;
}

/**
 * How long playback waits for the run's moments to be computed, so that it does not skip the first ones, in real ms.
 */
const WAIT_FOR_MOMENTS = { atRest: 3000, underWay: 600 } as const;

export function sessionPlayer(session: SessionStore): Player {
  let waitedMs = 0;
  const holdSentence = sentenceHolder(session);
  const jobs = new Map<string, Pieces>();
  const advance = (name: string, start: () => Pieces) => {
    const job = jobs.get(name) ?? start();
    jobs.set(name, job);
    if (job.next().done) jobs.delete(name);
  };
  return {
    subscribe: session.subscribeWithPlayhead,
    isPlaying: () => session.getState().playing,
    move: (elapsedMs) => {
      const state = session.getState();
      const wait = waitMsOf(state);
      waitedMs = wait === 0 ? 0 : waitedMs + elapsedMs;
      const isWaiting = waitedMs < wait;
      // While waiting for the moments, the playhead may move up to the first event, since only timers run down until
      // then.
      if (isWaiting && (currentChapter(state) !== undefined || !isBeforeFirstEvent(state))) return;
      move(session, elapsedMs, isWaiting ? firstEventAt(shownRun(state)) - 1 : Number.POSITIVE_INFINITY);
      holdSentence(elapsedMs);
      if (session.getState().isResting) waitedMs = 0;
    },
    needsComputing: () => {
      const state = session.getState();
      if (needsRoom(state) || missingNarration(state) !== undefined || untoldTime(state) !== undefined) return true;
      if (isRunning(state)) return shownRun(state).reached < computeUntil(state);
      return needsMoreTime(state) || (state.reference?.simulation.status === 'running' && !isStopped(state));
    },
    canWait: () => {
      const state = session.getState();
      return (
        isFarAhead(state) &&
        !needsRoom(state) &&
        missingNarration(state) === undefined &&
        untoldTime(state) === undefined
      );
    },
    compute: (ms) => {
      const state = session.getState();
      const wanted = missingNarration(state);
      const untold = untoldTime(state);
      if (needsRoom(state)) advance('room', () => extendRunAfterEdit(session));
      else if (untold !== undefined) advance('history', () => tellHistory(session, untold));
      else if (wanted !== undefined) advance('telling', () => tellSession(session, wanted));
      else if (isRunning(state)) session.compute(computeUntil(state), ms);
      else if (needsMoreTime(state)) advance('time', () => addTime(session));
      else session.computeReference(ms);
    },
  };
}

function isRunning(state: SessionNow): boolean {
  return shownRun(state).status === 'running' || plannedRun(state, state.draft).status === 'running';
}

function needsRoom(state: SessionNow): boolean {
  return state.lastEdit?.needsRoom === true && !state.isDragging && !isRunning(state);
}

/** Extends the finished run if the last edit needs more time, without adding an undo step. Another edit cancels it. */
export function* extendRunAfterEdit(session: SessionStore): Pieces {
  const { lastEdit, hasTask, asks } = session.getState();
  const run = plannedRun(session.getState());
  // Do not extend a run that a lesson's question is about.
  if (lastEdit === undefined || asks !== undefined) return session.takeRoom(run);
  const making = runAfterEdit(run, lastEdit.before, hasTask);
  const isWanted = (now: SessionNow) =>
    now.lastEdit === lastEdit && isSameScenario(now.simulation.scenario, run.scenario);
  while (isWanted(session.getState())) {
    const step = making.next();
    if (step.done) return session.takeRoom(step.value);
    yield;
  }
}

/** Past the planned end, time is added before the playhead gets there, so that it does not stop. */
function needsMoreTime(state: SessionNow): boolean {
  const { simulation: run, playing, goal, isResting, cursor, isDragging } = state;
  if (!playing || goal || isResting || isDragging || run.status !== 'finished' || isAtLimit(run)) return false;
  const ahead = isPastEnd(run) && !comesToRest(run) ? stretchOf(run) / 2 : 0;
  return cursor >= run.reached - ahead && goesOn(state);
}

function* addTime(session: SessionStore): Pieces {
  const { simulation } = session.getState();
  const longer = yield* longerRun(simulation);
  const state = session.getState();
  if (state.simulation === simulation && needsMoreTime(state)) session.takeLongerRun(longer);
}

/** During a drag only the visible part of the run is computed, because the next move discards the rest. */
function computeUntil(state: SessionNow): TrueTime {
  const { simulation, draft } = state;
  if (draft !== undefined) return dragHorizon({ ...state, simulation: draft });
  return isStopped(state) ? simulation.reached : Number.POSITIVE_INFINITY;
}

/** How long playback should wait at the current time, in real ms. */
function waitMsOf(state: SessionNow): number {
  if (!state.follows || state.isStepping) return 0;
  const chapter = currentChapter(state);
  if (chapter === undefined)
    return WAIT_FOR_MOMENTS[state.isResting || isBeforeFirstEvent(state) ? 'atRest' : 'underWay'];
  // Do not wait at time 0: the opening sentence can be read while the run plays to the next moment.
  if (!state.isResting || state.cursor === 0) return 0;
  return readingMs(chapter.moments.find(({ at }) => at === state.cursor)?.text ?? '', state.speed);
}

function isBeforeFirstEvent(state: SessionNow): boolean {
  return state.cursor < firstEventAt(shownRun(state));
}

function move(session: SessionStore, elapsedMs: number, notBeyond: TrueTime): void {
  const state = session.getState();
  const { cursor, lastEdit } = state;
  const run = shownRun(state);
  // An edit at the end of the run is about to make it longer.
  if (isCatchingUp(state) || (lastEdit?.needsRoom && cursor >= run.scenario.duration)) return;
  const end = endOfPlaying(state);
  const limit = Math.min(nextRest(state) ?? end, end, Math.max(notBeyond, cursor), Math.max(run.reached, 0));
  session.frame(Math.min(cursor + elapsedMs * 1000 * rateOf({ ...state, simulation: run }), limit));
}

/**
 * After the run's last moment, playback no longer waits. Instead, each sentence is held long enough to be read, and
 * sentences that come up meanwhile are skipped. Call the returned function in each frame with the elapsed real ms.
 */
function sentenceHolder(session: SessionStore): (elapsedMs: number) => void {
  let heldMs = 0;
  return (elapsedMs) => {
    const state = session.getState();
    const { cursor, heldSentence: held, speed } = state;
    heldMs += elapsedMs;
    const isPlayingPastMoments = isAfterMoments(state) && !state.isResting;
    if (isPlayingPastMoments && held !== undefined && heldMs < readingMs(held.text, speed)) return;
    const last = currentChapter(state)?.moments.findLast(({ at }) => at <= cursor);
    const news = isPlayingPastMoments ? atOnce(newsAt(shownRun(state), cursor, last)) : undefined;
    if (news?.at === held?.at) return;
    heldMs = 0;
    session.takeTold({ heldSentence: news });
  };
}
