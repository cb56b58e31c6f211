/** What playback does to the session: it moves the playhead, and computes the run ahead of it. */

import type { Pieces } from '../core/base/pieces.ts';
import type { TrueTime } from '../core/model/scenario.ts';
import { isSameScenario } from '../core/sim/staging/written.ts';
import { isChapterComplete } from '../story/moments/moments.ts';
import { endOf } from '../story/view/first-view.ts';
import { dragHorizon, following } from '../story/view/view.ts';
import { currentChapter, findChapter } from './chapter.ts';
import { PAUSED, SPEEDS } from './play-state.ts';
import { isCatchingUp, isStopped, type Session, type SessionStore } from './session.ts';
import { rateOf } from './tempo.ts';

/** A store as playback sees it. The page calls `move` in each frame, and `compute` in the scheduler's slices. */
export interface Player {
  readonly subscribe: (listener: () => void) => () => void;
  readonly isPlaying: () => boolean;
  readonly move: (elapsedMs: number) => void;
  readonly needsComputing: () => boolean;
  /** Computes for about `ms` real milliseconds. */
  readonly compute: (ms: number) => void;
}

/** A rest at a moment grows with its sentence, real ms. */
const REST = { least: 900, perLetter: 22, most: 3400 } as const;
/** Playing waits this long for the moments of a new run, so as not to pass the first ones. Real ms. */
const WAIT_FOR_MOMENTS = { atOpening: 3000, later: 600 } as const;

export function sessionPlayer(session: SessionStore): Player {
  let waitedMs = 0;
  let reading: Pieces | undefined;
  return {
    subscribe: session.subscribe,
    isPlaying: () => session.getState().playing,
    move: (elapsedMs) => {
      const wait = waitOf(session.getState());
      waitedMs = wait === 0 ? 0 : waitedMs + elapsedMs;
      if (waitedMs < wait) return;
      move(session, elapsedMs);
      if (session.getState().isResting) waitedMs = 0;
    },
    needsComputing: () => {
      const state = session.getState();
      const { simulation, reference } = state;
      if (needsChapter(state)) return true;
      if (simulation.status === 'running') return simulation.reached < computeUntil(state);
      return reference?.simulation.status === 'running' && !isStopped(state);
    },
    compute: (ms) => {
      const state = session.getState();
      if (needsChapter(state)) {
        reading ??= updateChapter(session);
        if (reading.next().done) reading = undefined;
      } else if (state.simulation.status === 'running') session.compute(computeUntil(state), ms);
      else session.computeReference(ms);
    },
  };
}

/** During a drag only the view is computed, because the next move discards the rest. */
function computeUntil(state: Session): TrueTime {
  const { simulation, dragBase } = state;
  if (dragBase !== undefined) return dragHorizon(state);
  return isStopped(state) ? simulation.reached : Number.POSITIVE_INFINITY;
}

function needsChapter(state: Session): boolean {
  if (state.dragBase !== undefined || currentChapter(state) !== undefined) return false;
  return isChapterComplete(state.simulation, state.cursor);
}

/** An edit cancels it. */
function* updateChapter(session: SessionStore): Pieces {
  const state = session.getState();
  const search = findChapter(state);
  while (isSameScenario(session.getState().simulation.scenario, state.simulation.scenario)) {
    const step = search.next();
    if (step.done) return session.setState({ chapter: step.value });
    yield;
  }
}

/** How long playing stays where it is, real ms. */
function waitOf(state: Session): number {
  if (!state.follows || state.goal?.isStep) return 0;
  const chapter = currentChapter(state);
  if (chapter === undefined) return WAIT_FOR_MOMENTS[state.cursor === 0 && state.isResting ? 'atOpening' : 'later'];
  if (!state.isResting) return 0;
  const letters = chapter.moments.find(({ at }) => at === state.cursor)?.text.length ?? 0;
  return Math.min(REST.least + letters * REST.perLetter, REST.most) / Math.max(state.speed / SPEEDS.usual, 0.5);
}

function move(session: SessionStore, elapsedMs: number): void {
  const state = session.getState();
  if (isCatchingUp(state)) return;
  const { simulation, goal, follows } = state;
  const end = Math.min(goal !== undefined && goal.at >= state.cursor ? goal.at : Infinity, endOf(simulation));
  const rest = follows ? currentChapter(state)?.moments.find(({ at }) => at > state.cursor)?.at : undefined;
  const limit = Math.min(rest ?? end, end, Math.max(simulation.reached, 0));
  const cursor = Math.min(state.cursor + elapsedMs * 1000 * rateOf(state), limit);
  session.setState({
    cursor,
    window: following(state, cursor),
    ...(cursor < end ? { isResting: cursor === rest } : PAUSED),
  });
}
