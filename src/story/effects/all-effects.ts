/** The effects of a run's faults, and of the edit that led to the run. */

import { oneRunOnly } from '#strings/effects.ts';
import { isSame } from '../../core/base/is-same.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { hasDeparted } from '../../core/sim/changes/first-departures.ts';
import { sameGlobalFields } from '../../core/sim/engine/difference.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import type { Scenario } from '../../core/sim/scenario.ts';
import { extraRun } from '../extra-run.ts';
import { findOutcome } from '../outcome/outcome.ts';
import { compareRuns } from './compare-runs.ts';
import type { Effect, FaultEffect } from './effect.ts';
import { faultEffects } from './fault-effects.ts';
import { plainEffect, tellEffect } from './tell-effect.ts';

export interface AllEffects {
  readonly faults: readonly FaultEffect[];
  /** Of the last edit, if it changed an option, a flaw or the like, or took a fault back. */
  readonly edit: Effect | undefined;
  /** The run's outcome is green. */
  readonly endsWell: boolean;
}

/** `before`: the scenario before the last edit, if it has the same protocol. */
export function* allEffects(run: Simulation, before: Scenario | undefined): Pieces<AllEffects> {
  const endsWell = (yield* findOutcome(run))?.result === 'fine';
  return { endsWell, faults: yield* faultEffects(run), edit: before && (yield* editEffect(run, before)) };
}

export function* editEffect(run: Simulation, scenario: Scenario): Pieces<Effect | undefined> {
  const isTold = sameGlobalFields(scenario, run.scenario) && scenario.faults.length <= run.scenario.faults.length;
  const hasOtherClients = scenario.clients.length !== run.scenario.clients.length;
  if (isTold || hasOtherClients || run.status !== 'finished' || run.overflow) return undefined;
  const before = yield* extraRun(run, { ...scenario, duration: run.scenario.duration });
  if (before === undefined) return undefined;
  const compared = yield* compareRuns(run, before, { mayImprove: true });
  // One run can speak against a changed rule, but not for it.
  const isNewRule = hasDeparted(run) && !isSame(run.scenario.rules, scenario.rules);
  if (isNewRule && ['absorbed', 'better'].includes(compared.kind))
    return { ...plainEffect('unknown', oneRunOnly), verdict: 'undecided' };
  return yield* tellEffect(run, before, [], compared);
}
