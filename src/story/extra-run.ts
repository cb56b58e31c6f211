/** Background runs: the same run for longer, or without a fault. Their cost is bounded in work, not in time. */

import type { Pieces } from '../core/base/pieces.ts';
import type { Scenario } from '../core/model/scenario.ts';
import { isWrittenAlike } from '../core/sim/as-written.ts';
import { advance, rewind, type Simulation } from '../core/sim/engine/simulation.ts';

/** The work that is left for one question, in the kernel's unit: events, steps and the effort of code. Runs spend it. */
export interface Allowance {
  left: number;
}

/** For one extra run: several times the largest gallery run. */
export const RUN_WORK = 250_000;
const PIECE_WORK = 256;
/** Moments and effects ask for the same runs, so the latest few of each run are kept, with what they cost. */
const MAX_KEPT = 3;
const kept = new WeakMap<Simulation, readonly { readonly run: Simulation; readonly cost: number }[]>();

/**
 * Shares the past with `run`. undefined: it costs too much or meets a limit, `run` is a recording, which cannot be
 * varied, or `isNeedless` has become true of a part of it.
 */
export function* extraRun(
  run: Simulation,
  scenario: Scenario,
  allowance: Allowance = { left: RUN_WORK },
  isNeedless: (soFar: Simulation) => boolean = () => false,
): Pieces<Simulation | undefined> {
  if (run.protocol.momentTimes !== undefined || allowance.left <= 0) return undefined;
  const { left } = allowance;
  const known = kept.get(run)?.find((one) => one.cost <= left && isWrittenAlike(one.run.scenario, scenario));
  if (known !== undefined) {
    allowance.left -= known.cost;
    return known.run;
  }
  yield;
  let [other] = rewind(run, scenario);
  while (other.status === 'running' && allowance.left > 0 && !isNeedless(other)) {
    yield;
    const effort = run.protocol.effort?.() ?? 0;
    other = advance(other, scenario.duration, PIECE_WORK);
    // One slow handler can cost far more than a piece.
    allowance.left -= Math.max(PIECE_WORK, (run.protocol.effort?.() ?? 0) - effort);
  }
  const isUnjudged = other.overflow !== undefined && other.verdicts.every(({ holds }) => holds !== false);
  if (other.status !== 'finished' || isUnjudged) return undefined;
  kept.set(run, [{ run: other, cost: left - allowance.left }, ...(kept.get(run) ?? [])].slice(0, MAX_KEPT));
  return other;
}

export function withoutFaults(scenario: Scenario, faults: readonly number[]): Scenario {
  return { ...scenario, faults: scenario.faults.filter((_, index) => !faults.includes(index)) };
}
