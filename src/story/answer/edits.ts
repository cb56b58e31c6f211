/** Which edits are answered, and what an edited run is compared with. */

import { isSame } from '../../core/base/is-same.ts';
import type { Fault, Scenario } from '../../core/model/scenario.ts';
import { normalScenario } from '../../core/scenario/normal.ts';
import { sameGlobalFields } from '../../core/sim/engine/difference.ts';
import type { Simulation } from '../../core/sim/engine/handle.ts';
import { isSameLine, writtenOf } from '../../core/sim/staging/written.ts';
import { disturbances, isAction, originOf } from '../origin.ts';

type Run = Pick<Simulation, 'scenario' | 'protocol'>;

/** Whether the run has other faults or settings than `before`. More time, requests and prompts only drive a run. */
export function isChangedFrom(run: Run, before: Scenario): boolean {
  const faultsIn = ({ faults }: Scenario) => faults.filter((fault) => !isAction(run, fault)).map(writtenOf);
  return !sameGlobalFields(before, run.scenario) || !isSame(faultsIn(before), faultsIn(run.scenario));
}

/** `before`, driven as the run is. undefined: its processes or settings do not allow that. */
export function drivenLike(run: Run, before: Scenario): Scenario | undefined {
  const { duration, workload, faults } = run.scenario;
  const kept = before.faults.filter((fault) => !isAction(run, fault) || hasFault(run.scenario, fault));
  const actions = faults.filter((fault) => isAction(run, fault) && !hasFault(before, fault));
  const normal = normalScenario({ ...before, duration, workload, faults: [...kept, ...actions] }, run.protocol);
  return normal.ok ? normal.value : undefined;
}

/** The indices of the faults that `before` lacks. Empty if it differs in more than that. */
export function addedFaults(scenario: Scenario, before: Scenario): readonly number[] {
  const added = new Set(scenario.faults.keys());
  for (const fault of before.faults)
    if (!added.delete(scenario.faults.findIndex((one, index) => added.has(index) && isSameLine(one, fault)))) return [];
  const isSameWork = isSame(scenario.workload.map(writtenOf), before.workload.map(writtenOf));
  return isSameWork && sameGlobalFields(scenario, before) ? [...added] : [];
}

/** The faults that a user has added to a gallery run; all, in any other run. */
export function ownDisturbances(run: Run): readonly number[] {
  return disturbances(run).filter((index) => originOf(run).ownFaults.includes(index));
}

function hasFault({ faults }: Scenario, fault: Fault): boolean {
  return faults.some((one) => isSameLine(one, fault));
}
