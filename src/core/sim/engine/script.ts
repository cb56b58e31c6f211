/** The scenario's external inputs in time order: fault starts, fault ends and client requests. */

import type { Address, Fault, Scenario, TrueTime } from '../scenario.ts';
import { NOT_AGAIN, Requests } from './requests.ts';

export interface Phase {
  readonly at: TrueTime;
  readonly fault: number;
  readonly phase: 'begin' | 'end';
}

export interface Script {
  readonly phases: readonly Phase[];
  readonly requests: Requests;
  /** Indices of the faults on single messages, by address, in scenario order. */
  readonly onMessage: ReadonlyMap<Address, readonly number[]>;
}

const scriptCache = new WeakMap<Scenario, Script>();
/**
 * Cached by workload, so that other edits reuse the requests. They are generated past the duration, since that can be
 * edited.
 */
const requestCache = new WeakMap<Scenario['workload'], Requests>();

export function writeScript(scenario: Scenario): Script {
  const cached = scriptCache.get(scenario);
  if (cached !== undefined) return cached;
  const script = { phases: phasesOf(scenario), requests: requestsOf(scenario), onMessage: messageFaults(scenario) };
  scriptCache.set(scenario, script);
  return script;
}

function requestsOf({ workload }: Scenario): Requests {
  const requests = requestCache.get(workload) ?? new Requests({ workload, duration: NOT_AGAIN });
  requestCache.set(workload, requests);
  return requests;
}

/** The message that a fault targets, or undefined for a fault that takes effect at its own time. */
export function aimedAt(fault: Fault): Address | undefined {
  return fault.kind === 'drop' || fault.kind === 'duplicate' || fault.kind === 'delay' ? fault.message : undefined;
}

export function endOf(fault: Fault): TrueTime | undefined {
  return 'until' in fault ? fault.until : undefined;
}

function phasesOf({ faults, duration }: Scenario): Phase[] {
  const phases = faults.flatMap((fault, index): Phase[] => {
    if (aimedAt(fault) !== undefined) return [];
    const end = endOf(fault);
    const begin: Phase = { at: fault.at, fault: index, phase: 'begin' };
    return end === undefined ? [begin] : [begin, { at: end, fault: index, phase: 'end' }];
  });
  // The sort is stable, so a fault's start stays before its end.
  return phases.filter(({ at }) => at <= duration).sort((a, b) => a.at - b.at || a.fault - b.fault);
}

function messageFaults({ faults }: Scenario): Map<Address, number[]> {
  const byAddress = new Map<Address, number[]>();
  faults.forEach((fault, index) => {
    const address = aimedAt(fault);
    if (address !== undefined) byAddress.set(address, [...(byAddress.get(address) ?? []), index]);
  });
  return byAddress;
}
