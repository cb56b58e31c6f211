/** Edits of a scenario: a scenario in, a scenario out. */
import type { Fault, ProcessId, Scenario, SystemModel } from '../sim/scenario.ts';

export type Edit = (scenario: Scenario) => Scenario;

export function addFault(fault: Fault): Edit {
  return (scenario) => ({ ...scenario, faults: [...scenario.faults, fault] });
}

export function changeFault(index: number, fault: Fault): Edit {
  return (scenario) => ({ ...scenario, faults: scenario.faults.with(index, fault) });
}

export function removeFault(index: number): Edit {
  return (scenario) => ({ ...scenario, faults: scenario.faults.filter((_, other) => other !== index) });
}

export function setSeed(seed: number): Edit {
  return (scenario) => ({ ...scenario, seed });
}

export function setTitle(title: string): Edit {
  return (scenario) => ({ ...scenario, title });
}

export function setModel(change: Partial<SystemModel>): Edit {
  return (scenario) => ({ ...scenario, model: { ...scenario.model, ...change } });
}

/** The fault that holds a process or link in some state at `at`, if one does: what "resume" and "restart" end. */
export function lastingFault(
  { faults }: Scenario,
  kind: Fault['kind'],
  process: ProcessId,
  at: number,
): number | undefined {
  const index = faults.findLastIndex(
    (fault) =>
      fault.kind === kind &&
      'process' in fault &&
      fault.process === process &&
      fault.at <= at &&
      (!('until' in fault) || fault.until === undefined || fault.until > at),
  );
  return index < 0 ? undefined : index;
}
