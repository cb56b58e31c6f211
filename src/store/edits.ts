/** Edits of a scenario: a scenario in, a scenario out. */
import type { Fault, Micros, Network, ProcessId, Request, Scenario, SystemModel } from '../sim/scenario.ts';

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

export function addRequest(request: Request): Edit {
  return (scenario) => ({ ...scenario, workload: [...scenario.workload, request] });
}

export function setSeed(seed: number): Edit {
  return (scenario) => ({ ...scenario, seed });
}

export function setTitle(title: string): Edit {
  return (scenario) => ({ ...scenario, title });
}

/** Links that lose, or keep, or prove what they carry. */
export function setTransport(transport: Network['transport']): Edit {
  return (scenario) => ({ ...scenario, network: { ...scenario.network, transport } });
}

export function setModel(change: Partial<SystemModel>): Edit {
  return (scenario) => ({ ...scenario, model: { ...scenario.model, ...change } });
}

/** Nobody says any more when delays become bounded. */
export function withoutGst(): Edit {
  return (scenario) => {
    const { gst: _, ...model } = scenario.model;
    return { ...scenario, model };
  };
}

export function setProcesses(processes: readonly ProcessId[]): Edit {
  return (scenario) => ({ ...scenario, processes });
}

export function setNetwork(change: Partial<Network>): Edit {
  return (scenario) => ({ ...scenario, network: { ...scenario.network, ...change } });
}

/** What lies beyond the new end of the run stays in the scenario, for the day it is long enough again. */
export function setDuration(duration: Micros): Edit {
  return (scenario) => ({ ...scenario, duration });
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
