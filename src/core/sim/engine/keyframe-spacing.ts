/** When to take a keyframe: they are spaced by work, so that a seek costs about the same anywhere in a run. */
import type { TrueTime } from '../../model/scenario.ts';
import type { Keyframe } from './keyframe.ts';
import type { Progress, SimulationState } from './simulation-state.ts';

/** Default work between keyframes, which bounds the cost of a seek. See `workOf` for the unit. */
export const KEYFRAME_WORK = 384;

/** A long run spaces its keyframes wider, to save memory: it aims at this many for its estimated total work. */
const LONG_RUN_KEYFRAMES = 256;

/** The total work is extrapolated from at least this much true time, µs. */
const MIN_ESTIMATE_SPAN = 2_000_000;

/** Upper bound on that wider spacing, so that a seek still fits in a frame. */
const MAX_KEYFRAME_WORK = 3072;

/** A keyframe copies all timers and messages in flight. Copying this many counts as one unit of work. */
const COPIES_PER_WORK = 8;

/** Replaying this many steps costs about as much as taking a keyframe. */
const KEYFRAME_COST_STEPS = 8;

export interface Spacing {
  readonly spacing: number;
  /** Replaces the spacing that the length of the run would give. */
  readonly fixedSpacing?: number | undefined;
}

export function workOf({ events, steps, effort }: Readonly<Progress>): number {
  return events + steps + effort;
}

/** The total work at which the next checkpoint is due. */
export function nextCheckpointWork(keyframe: Keyframe, { spacing, fixedSpacing }: Spacing, duration: TrueTime): number {
  const { progress } = keyframe;
  const done = workOf(progress);
  const estimatedTotal = done * Math.max(duration / Math.max(progress.now, MIN_ESTIMATE_SPAN), 1);
  const longRunSpacing = Math.min(estimatedTotal / LONG_RUN_KEYFRAMES, MAX_KEYFRAME_WORK);
  return (
    done + Math.floor(Math.max(fixedSpacing ?? Math.max(spacing, longRunSpacing), copiesIn(keyframe) / COPIES_PER_WORK))
  );
}

/** The number of steps whose replay costs as much as a keyframe of this state. */
export function keyframeCost(state: SimulationState): number {
  return KEYFRAME_COST_STEPS + copiesIn(state) / COPIES_PER_WORK;
}

function copiesIn({ records, inFlight }: Keyframe | SimulationState): number {
  let copies = inFlight.length;
  for (const { timers } of records) copies += timers.length;
  return copies;
}
