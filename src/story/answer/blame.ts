/** Finds what is to blame for a run's damage: a broken assumption, and among several faults those that matter. */

import * as strings from '#strings/answer.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { asSentence, joined } from '../../core/base/words.ts';
import { hasDeparted } from '../../core/sim/changes/first-departures.ts';
import type { Simulation } from '../../core/sim/engine/handle.ts';
import { departuresOf, flawsInForce } from '../departures.ts';
import { compareRuns } from '../effects/compare-runs.ts';
import { isWorse } from '../effects/difference.ts';
import { extraRun, RUN_WORK, withoutFaults } from '../extra-run.ts';
import { accountOf } from '../outcome/account.ts';
import { findOutcome } from '../outcome/outcome.ts';
import { findAssumptionNotes } from '../outcome/unmet-assumptions.ts';
import { firstBroken } from '../standing.ts';

/** Each fault costs a run. More are compared as one. */
const MAX_TRIED = 6;

/** A sentence on the assumption or the rule without which the damage could not happen. Empty if all of them hold. */
export function* brokenAssumption(run: Simulation): Pieces<string> {
  const broken = firstBroken(run);
  const [note] = (yield* findAssumptionNotes(run)).values();
  // The outcome also tells a claim that would break if the run went on.
  const { ahead } = broken || run.status !== 'finished' ? { ahead: undefined } : yield* accountOf(run);
  const { claim = '' } = broken ?? (ahead && firstBroken(ahead)) ?? {};
  const flaw = flawsInForce(run).find(({ breaks }) => breaks.includes(claim));
  if (note || flaw) return joined([note, flaw && strings.leavesOutRule(asSentence(flaw.rule))]);
  const { result, risk } = (yield* findOutcome(run)) ?? {};
  if (result === 'broken' && run.scenario.rules && hasDeparted(run)) return departuresOf(run)[0]?.text ?? '';
  return (result === 'allowed' || result === 'broken') && risk ? risk.text : '';
}

/** Leaves out, one by one, the faults without which the run is no better. If none matters by itself, all stay. */
export function* decidingFaults(run: Simulation, faults: readonly number[]): Pieces<readonly number[]> {
  if (faults.length < 2 || faults.length > MAX_TRIED || run.overflow) return faults;
  const allowance = { left: 2 * RUN_WORK };
  const bystanders: number[] = [];
  for (const index of faults.toReversed()) {
    const fewer = yield* extraRun(run, withoutFaults(run.scenario, [...bystanders, index]), allowance);
    if (fewer === undefined) return faults;
    const { difference, gainsGoal } = yield* compareRuns(run, fewer, allowance);
    if (!isWorse(difference) && difference !== 'better' && gainsGoal === undefined) bystanders.push(index);
  }
  return bystanders.length < faults.length ? faults.filter((index) => !bystanders.includes(index)) : faults;
}
