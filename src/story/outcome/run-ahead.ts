/** Gives a run more time and work unseen, where a run might end well only because it ends early. */
import type { Pieces } from '../../core/base/pieces.ts';
import type { Fault, FaultKind, TrueTime } from '../../core/model/scenario.ts';
import { aimedAt, endOf } from '../../core/sim/engine/script.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { hitsAllOfKind } from '../../core/sim/staging/written.ts';
import { afterGoOn, validRun } from '../longer-run.ts';

/** A stopped process disturbs nobody again, and the probe finds the outage that it leaves. */
const ACT_ONCE: readonly FaultKind[] = ['crash', 'pause', 'restart', 'trigger', 'deliver', 'lose'];

/** It lasts at least to `until`. undefined: it costs too much. */
export function* runAhead(run: Simulation, until: TrueTime): Pieces<Simulation | undefined> {
  if (run.overflow) return undefined;
  let { scenario } = run;
  while (scenario.duration < until) scenario = afterGoOn(scenario);
  return scenario === run.scenario ? undefined : yield* validRun(run, scenario);
}

export function isStillDisturbed({ scenario: { faults, flaws, rules, network }, reached }: Simulation): boolean {
  const actsOnce = (fault: Fault) =>
    ACT_ONCE.includes(fault.kind) || (aimedAt(fault) !== undefined && !hitsAllOfKind(fault));
  const lasts = (fault: Fault) => fault.at <= reached && (endOf(fault) ?? (actsOnce(fault) ? 0 : reached)) >= reached;
  return flaws.length > 0 || rules !== undefined || network.loss > 0 || faults.some(lasts);
}
