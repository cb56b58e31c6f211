/** The data of a run that has just been opened. */

import type { Micros, TrueTime } from '../../core/model/scenario.ts';
import { begin, type Simulation } from '../../core/sim/engine/simulation.ts';
import { FIRST_VIEW } from '../../story/view/first-view.ts';
import { clampCursor, firstView } from '../../story/view/view.ts';
import { advanceFor } from '../advance.ts';
import { limitText } from '../in-english.ts';
import { newLineage } from '../lineage.ts';
import { nextNotice } from '../notice.ts';
import { SPEEDS } from '../speeds.ts';
import type { RunData, SessionData } from './state.ts';

/** Real ms of synchronous computing, so that the next frame already shows the new run. */
const EAGER_MS = 8;

export type Subject = Pick<Simulation, 'scenario' | 'protocol'>;

/** Computes as much of a run as fits before the next frame. */
export function computeEagerly(
  { stopwatch }: SessionData,
  run: Simulation,
  until: TrueTime,
  ms = EAGER_MS,
): Simulation {
  return advanceFor(run, Math.min(until, run.scenario.duration), ms, stopwatch);
}

export function beginEagerly(state: SessionData, { scenario, protocol }: Subject, at: TrueTime): Simulation {
  const end = state.stopwatch() + EAGER_MS;
  const run = begin(scenario, protocol);
  return computeEagerly(state, run, at + FIRST_VIEW, end - state.stopwatch());
}

/** `shows`: the length of time in the first view, µs. Defaults to the longest that is still readable. */
export function openedAt(simulation: Simulation, at: TrueTime, shows?: Micros): Omit<RunData, 'axis'> {
  const cursor = clampCursor(simulation, at);
  const limit = limitText(simulation);
  return {
    simulation,
    planned: undefined,
    draft: undefined,
    lineage: newLineage(),
    openCopy: undefined,
    cursor,
    cursorBeforeDrag: cursor,
    ...firstView(simulation, cursor, shows),
    steppedTo: undefined,
    goal: undefined,
    stretch: undefined,
    pausesAtEnd: true,
    speed: SPEEDS.usual,
    follows: true,
    readMs: 0,
    ...NOTHING_SELECTED,
    notice: limit === undefined ? undefined : nextNotice(undefined, limit),
    past: [],
    future: [],
    lastEdit: undefined,
    reference: undefined,
    recording: undefined,
    stoppedScenario: undefined,
    hiding: { from: -1 },
    wasOpenedWithPress: false,
    told: undefined,
    chapter: undefined,
    history: undefined,
    heldSentence: undefined,
  };
}

/** Clears the selection, because event ids are not valid in another run. */
export const NOTHING_SELECTED = { selection: undefined, comparing: undefined, hover: undefined } as const;
