/**
 * Time goes on past a run's `duration`. The session then shows a longer run of the same scenario, and keeps the planned
 * one for its moments, its outcome and Undo. Back at or before the planned end, it shows the planned run again.
 */

import type { Pieces } from '../core/base/pieces.ts';
import { holdAt } from '../core/hand/play.ts';
import type { TrueTime } from '../core/model/scenario.ts';
import { MAX_DURATION } from '../core/scenario/limits.ts';
import { advance, dueAfterEnd, rewind, type Simulation } from '../core/sim/engine/simulation.ts';
import { timesOf } from '../core/sim/staging/lines.ts';
import { isSameScenario, sourceOf, withLongerDuration } from '../core/sim/staging/written.ts';
import { aftermathOf } from '../story/go-on.ts';
import { roundedUp } from '../story/longer-run.ts';

export interface LiveState {
  readonly simulation: Simulation;
  /** The run of the scenario as it is written, while `simulation` is a longer one. Read it with `plannedRun`. */
  readonly planned?: Simulation | undefined;
  /** During a drag: the run that letting go would give. `simulation` stays as it is until then. */
  readonly draft?: Simulation | undefined;
}

/** What decides whether a run may go on. */
interface Ends extends Pick<LiveState, 'simulation'> {
  /** The page is about a run of this length, as a lesson is. */
  readonly keepsEnd: boolean;
  readonly recording?: unknown;
  readonly reference: unknown;
}

/** The work in one piece of a longer run. */
const PIECE_WORK = 256;

/** Whether the run is longer only because it is watched. */
export function isPastEnd({ scenario }: Pick<Simulation, 'scenario'>): boolean {
  return scenario.duration > sourceOf(scenario).duration;
}

/** `run` without the time that watching has added. */
export function plannedRun({ planned, simulation }: LiveState, run: Simulation = simulation): Simulation {
  return planned && isPastEnd(run) && isSameScenario(planned.scenario, run.scenario) ? planned : run;
}

/** False for a lesson, a recording, a comparison, and a run that ends in play by hand. */
export function goesOn({ simulation: { scenario }, keepsEnd, recording, reference }: Ends): boolean {
  return !keepsEnd && !recording && !reference && holdAt(scenario, scenario.duration) === undefined;
}

export function isAtLimit({ scenario, status }: Simulation): boolean {
  return status === 'exhausted' || scenario.duration >= MAX_DURATION;
}

/** Whether nothing would happen after the end of a finished run: no timer, message, request or fault is due. */
export function comesToRest(run: Simulation): boolean {
  const isAhead = (at: TrueTime | undefined) => at !== undefined && at > run.reached && Number.isFinite(at);
  return (
    run.status === 'finished' &&
    !isAhead(dueAfterEnd(run)) &&
    !run.scenario.faults.some((fault) => timesOf(fault).some(isAhead))
  );
}

/** Whether the playhead has reached the end of a system at rest. */
export function awaitsUser(state: Ends & { readonly cursor: TrueTime }): boolean {
  return state.cursor >= state.simulation.scenario.duration && goesOn(state) && comesToRest(state.simulation);
}

/** The runs for a playhead at `at`. The longer one is not computed yet. */
export function watchedAt(planned: Simulation, at: TrueTime): LiveState {
  return at > planned.scenario.duration && !isAtLimit(planned)
    ? { simulation: rewound(planned, at), planned }
    : { simulation: planned, planned: undefined };
}

/** A finished run with one more stretch of time. */
export function* longerRun(run: Simulation): Pieces<Simulation> {
  let longer = rewound(run, run.reached);
  while (longer.status === 'running') {
    longer = advance(longer, Number.POSITIVE_INFINITY, PIECE_WORK);
    yield;
  }
  return longer;
}

/** The time that is added at once. It is no more than an edit needs, so an edit past the end keeps no spare time. */
export function stretchOf({ scenario }: Simulation): TrueTime {
  return aftermathOf(sourceOf(scenario));
}

function rewound(run: Simulation, at: TrueTime): Simulation {
  return rewind(run, withLongerDuration(run.scenario, roundedUp(at + Math.max(stretchOf(run), 1))))[0];
}
