/** How the playhead moves, and how the run is computed ahead of it. */

import * as strings from '#strings/notices.ts';
import { lengthText } from '../../core/base/words.ts';
import type { Micros, TrueTime } from '../../core/model/scenario.ts';
import { furthestOf, type Simulation } from '../../core/sim/engine/simulation.ts';
import { endOf, fitted } from '../../story/view/first-view.ts';
import { clampCursor, following } from '../../story/view/view.ts';
import { advanceFor } from '../advance.ts';
import { currentChapter } from '../chapter.ts';
import { limitText } from '../in-english.ts';
import { comesToRest, goesOn, isAtLimit, isPastEnd, plannedRun, watchedAt } from '../live.ts';
import { nextNotice } from '../notice.ts';
import { withinMemory } from '../undo.ts';
import { computeEagerly } from './opening.ts';
import { type Change, type SessionData, shownRun } from './state.ts';

/** A playhead this close to the end counts as at the end, µs. */
const END_TOLERANCE = 1;

/** Moves the playhead. With `mayPassEnd` it can go past the planned end, if the run is allowed to continue. */
export function seek(before: SessionData, wanted: TrueTime, mayPassEnd = false): Change {
  const live = mayPassEnd && goesOn(before) ? watchedAt(plannedRun(before), wanted) : undefined;
  const state = { ...before, ...live };
  const at = Math.min(wanted, playheadLimit(state));
  const planned = plannedRun(state, state.draft);
  const run = at <= planned.scenario.duration ? planned : shownRun(state);
  const known = at > run.reached ? computeEagerly(state, run, at) : run;
  const cursor = clampCursor(known, Math.round(at));
  return {
    ...live,
    ...withShownRun(state, known),
    cursor,
    window: following({ ...state, simulation: known }, cursor),
    heldSentence: undefined,
    steppedTo: cursor === state.cursor ? state.steppedTo : undefined,
    ...(known !== run && limitNotice(state, known)),
  };
}

/** Goes to a moment that a link names. `shows` is the length of time that the timeline shows. */
export function arrive(state: SessionData, at: TrueTime, shows: Micros | undefined): Change {
  const simulation = plannedRun(state);
  return { simulation, cursor: at, steppedTo: undefined, ...(!state.isWindowChosen && fitted(simulation, at, shows)) };
}

/** While a lesson's question is open, the playhead cannot pass the end of its step. */
function playheadLimit({ stretch, asks }: SessionData): TrueTime {
  return stretch !== undefined && asks === 'other' ? stretch.until : Number.POSITIVE_INFINITY;
}

/**
 * Prepares for playback. If it cannot continue from the playhead, rewinds to the start of the lesson's step or the run.
 */
export function beforePlaying(state: SessionData): Change {
  const { cursor, stretch } = state;
  const cleared = { heldSentence: undefined, steppedTo: undefined };
  if (stretch !== undefined && cursor >= playheadLimit(state)) return { ...seek(state, stretch.from), ...cleared };
  const isAtEnd = cursor >= endOf(shownRun(state)) - END_TOLERANCE && !goesOn(state);
  return { ...cleared, ...(isAtEnd && { cursor: 0 }) };
}

/** The time up to which playback can go: the goal, the end of the lesson's step, or the current end of the run. */
export function endOfPlaying(state: SessionData): TrueTime {
  const { goal, stretch, cursor } = state;
  const stops = [
    goal !== undefined && goal.at >= cursor && goal.at,
    stretch !== undefined && cursor < stretch.until && stretch.until,
  ];
  return Math.min(...stops.filter((at) => at !== false), playheadLimit(state), endOf(shownRun(state)));
}

/** The next moment at which playback waits for the sentence to be read. */
export function nextRest(state: SessionData): TrueTime | undefined {
  return state.follows ? currentChapter(state)?.moments.find(({ at }) => at > state.cursor)?.at : undefined;
}

/** Whether playback pauses when the playhead advances to `at`. */
export function pausesAt(state: SessionData, at: TrueTime): boolean {
  const run = shownRun(state);
  if (at < endOfPlaying(state)) return false;
  if (at < endOf(run) || state.goal !== undefined || !goesOn(state) || isAtLimit(run)) return true;
  return state.cursor < at && (comesToRest(run) || (state.pausesAtEnd && !isPastEnd(run)));
}

/** Whether playback waits at `at`: at a moment, and at the planned end before more time is added. */
export function restsAt(state: SessionData, at: TrueTime): boolean {
  const run = shownRun(state);
  return at > state.cursor && (at < endOf(run) ? at === nextRest(state) : !isPastEnd(run));
}

/** Adds a notice if playback has stopped because the run cannot be made any longer. */
export function endNotice(state: SessionData): Change {
  const run = shownRun(state);
  if (state.goal !== undefined || !goesOn(state) || !isAtLimit(run) || state.cursor < endOf(run)) return {};
  return { notice: nextNotice(state.notice, limitText(run) ?? strings.longestRun(lengthText(run.scenario.duration))) };
}

/** Computes the run up to `until`, for about `ms` real milliseconds. */
export function compute(state: SessionData, until: TrueTime, ms: number): Change {
  const { reference, stopwatch } = state;
  const run = shownRun(state);
  const planned = plannedRun(state, run);
  if (planned !== run && planned.status === 'running')
    return { planned: advanceFor(furthestOf(planned), until, ms, stopwatch) };
  const further = advanceFor(furthestOf(run), until, ms, stopwatch);
  if (further === run) return {};
  const { past, future } = withinMemory(further, state);
  const fit = state.fitting ? fitted(further, state.cursor) : undefined;
  return {
    ...withShownRun(state, further),
    past,
    future,
    cursor: clampCursor(further, state.cursor),
    ...(reference?.simulation === run && { reference: { ...reference, simulation: further } }),
    // Only when the width is final: a new window object redraws everything, even with equal values.
    ...(fit?.fitting === false && fit),
    ...limitNotice(state, further),
  };
}

export function computeReference({ reference, stopwatch }: SessionData, ms: number): Change {
  if (reference === undefined) return {};
  const { simulation } = reference;
  const further = advanceFor(simulation, simulation.scenario.duration, ms, stopwatch);
  return further === simulation ? {} : { reference: { ...reference, simulation: further } };
}

/** Stops computing the run, and moves the playhead back into the computed part. */
export function stopComputing(state: SessionData): Change {
  const { scenario, reached } = shownRun(state);
  const cursor = Math.min(state.cursor, Math.max(reached, 0));
  return { stoppedScenario: scenario, cursor, window: following(state, cursor) };
}

function withShownRun({ draft }: SessionData, run: Simulation): Change {
  return draft === undefined ? { simulation: run } : { draft: run };
}

function limitNotice({ notice }: SessionData, run: Simulation): Change {
  const limit = limitText(run);
  return limit === undefined ? {} : { notice: nextNotice(notice, limit) };
}
