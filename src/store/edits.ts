/** Edits of a scenario: a scenario in, a scenario out. */

import type { Fault, Scenario, SystemModel } from '../core/model/scenario.ts';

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
