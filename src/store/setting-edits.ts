/** Edits of the workload, the network and the duration. */
import type { Micros, Network, Request } from '../core/model/scenario.ts';
import type { Edit } from './edits.ts';

export function addRequest(request: Request): Edit {
  return (scenario) => ({ ...scenario, workload: [...scenario.workload, request] });
}

export function changeRequest(entry: number, request: Request): Edit {
  return (scenario) => ({ ...scenario, workload: scenario.workload.with(entry, request) });
}

export function removeRequest(entry: number): Edit {
  return (scenario) => ({ ...scenario, workload: scenario.workload.toSpliced(entry, 1) });
}

/** Removes the global stabilization time. */
export function withoutGst(): Edit {
  return (scenario) => {
    const { gst: _, ...model } = scenario.model;
    return { ...scenario, model };
  };
}

export function setNetwork(change: Partial<Network>): Edit {
  return (scenario) => ({ ...scenario, network: { ...scenario.network, ...change } });
}

/** Faults and requests beyond the new end stay in the scenario, in case the run is made longer again. */
export function setDuration(duration: Micros): Edit {
  return (scenario) => ({ ...scenario, duration });
}
