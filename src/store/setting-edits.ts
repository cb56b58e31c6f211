/** Edits that only panels make: they come with those, after the first load. */
import type { Micros, Network, ProcessId, Request } from '../sim/scenario.ts';
import type { Edit } from './edits.ts';

export function addRequest(request: Request): Edit {
  return (scenario) => ({ ...scenario, workload: [...scenario.workload, request] });
}

/** Links that lose, or keep, or prove what they carry. */
export function setTransport(transport: Network['transport']): Edit {
  return (scenario) => ({ ...scenario, network: { ...scenario.network, transport } });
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
