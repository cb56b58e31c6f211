/** Moves the playhead from moment to moment. */

import { memoize } from '../core/base/memoize.ts';
import type { Pieces } from '../core/base/pieces.ts';
import type { Micros, TrueTime } from '../core/model/scenario.ts';
import { isSameScenario } from '../core/sim/staging/written.ts';
import { adjacentStop } from '../story/history/stops.ts';
import { chapterAt, isChapterComplete, keyMoment } from '../story/moments/moments.ts';
import { endOf } from '../story/view/first-view.ts';
import type { TimeSpan } from '../story/view/time-span.ts';
import { plannedRun } from './live.ts';
import type { SessionStore } from './session/session.ts';
import { isStopped, type SessionNow } from './session/state.ts';

/** Where the last `stepMoment` put the playhead. */
const lastStepOf = memoize((_: SessionStore): { to?: TrueTime } => ({}));

/** A search that needs more of the run computes it in pieces of this many real ms. */
export const PIECE_MS = 4;

interface StepOptions {
  /** A step forward plays up to its target instead of jumping. A second step during that playback jumps. */
  readonly plays?: boolean;
  /** The playhead stays inside it. */
  readonly span?: TimeSpan | undefined;
}

/**
 * Steps to the next (`1`) or previous (`-1`) moment. If an earlier step finishes during the search, this one continues
 * from there. Any other seek or edit cancels it.
 */
export function* stepMoment(session: SessionStore, direction: 1 | -1, options: StepOptions = {}): Pieces {
  const { goal, isStepping: wasStepping } = session.getState();
  session.pause(wasStepping ? goal?.at : undefined);
  const start = session.getState();
  const { cursor, simulation } = start;
  const at = yield* adjacentTime(session, start, direction);
  const now = session.getState();
  if (isUntouched(now, start)) {
    const { from, to } = options.span ?? { from: 0, to: simulation.scenario.duration };
    const steppedTo = Math.min(Math.max(at, from), to, endOf(now.simulation));
    lastStepOf(session).to = steppedTo;
    if (options.plays && !wasStepping && steppedTo > cursor + 1) session.step({ at: steppedTo });
    else session.seek(steppedTo);
  } else if (
    isSameScenario(now.simulation.scenario, simulation.scenario) &&
    (now.playing ? now.isStepping : now.cursor === lastStepOf(session).to)
  )
    yield* stepMoment(session, direction, { span: options.span });
}

function* adjacentTime(session: SessionStore, start: SessionNow, direction: 1 | -1): Pieces<TrueTime> {
  yield* completeChapter(session, start);
  const { simulation } = session.getState();
  const stop = yield* adjacentStop(plannedRun(session.getState()), start.cursor, direction);
  return stop ?? (direction > 0 ? simulation.reached : 0);
}

/**
 * Goes to `keyAt` or else to the run's key moment, and returns that time, unless the user acts first. `shows` is the
 * length of time that the timeline shows.
 */
export function* seekKeyMoment(session: SessionStore, shows?: Micros, keyAt?: TrueTime): Pieces<TrueTime | undefined> {
  const start = session.getState();
  yield* completeChapter(session, start);
  const moment = keyAt === undefined ? yield* keyMoment(plannedRun(session.getState())) : { at: keyAt };
  if (moment === undefined || !isUntouched(session.getState(), start)) return undefined;
  session.arrive(moment.at, shows);
  return moment.at;
}

/** Goes to a moment of the first chapter, counted from 1. If there are fewer, it goes to the last and returns false. */
export function* seekMoment(session: SessionStore, number: number, shows?: Micros): Pieces<boolean> {
  session.stop();
  const start = session.getState();
  yield* completeChapter(session, start);
  if (!isUntouched(session.getState(), start)) return true;
  const { moments } = yield* chapterAt(plannedRun(session.getState()), 0);
  if (isUntouched(session.getState(), start)) session.arrive((moments[number - 1] ?? moments.at(-1))?.at ?? 0, shows);
  return number <= moments.length;
}

function* completeChapter(session: SessionStore, start: SessionNow): Pieces {
  const isNeeded = (now: SessionNow) =>
    isUntouched(now, start) && !isStopped(now) && !isChapterComplete(now.simulation, now.cursor);
  while (isNeeded(session.getState())) {
    session.compute(Infinity, PIECE_MS);
    yield;
  }
}

export function isUntouched(now: SessionNow, start: SessionNow): boolean {
  return (
    !now.playing && now.cursor === start.cursor && isSameScenario(now.simulation.scenario, start.simulation.scenario)
  );
}
