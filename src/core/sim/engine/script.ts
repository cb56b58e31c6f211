/** The scenario's external inputs in time order: fault starts, fault ends and client requests. */

import type { Address, Fault, Scenario, TrueTime } from '../../model/scenario.ts';
import { matchMessages, type Sent } from '../selection/match-messages.ts';
import { dueOf, eventBefore, isImmediate } from '../staging/written.ts';
import { NOT_AGAIN, Requests } from './requests.ts';

export interface Phase {
  readonly at: TrueTime;
  /** An index of the faults, or for `request` of the workload. */
  readonly fault: number;
  /** `filter` and `request` only resolve their line, and record no event. */
  readonly phase: 'begin' | 'end' | 'filter' | 'request';
}

export interface Script {
  readonly phases: readonly Phase[];
  readonly requests: Requests;
  /** Indices of the faults on single messages, by address, in scenario order. */
  readonly onMessage: ReadonlyMap<Address, readonly number[]>;
  readonly filters: readonly Filter[];
  /** By the time of faults with an `afterEvent`: the earliest such event. */
  readonly interruptions: ReadonlyMap<TrueTime, number>;
}

/** A fault on a kind of message. */
interface Filter {
  readonly fault: number;
  readonly until: TrueTime;
  readonly nth: number | undefined;
  readonly matches: (sent: Sent) => boolean;
}

/** In one instant, a filter is there before a trigger sends, and a request finds its server after the faults. */
const RANKS = { filter: 0, begin: 1, end: 1, request: 2 };

const scriptCache = new WeakMap<Scenario, Script>();
/**
 * Cached by workload, so that other edits reuse the requests. They are generated past the duration, since that can be
 * edited.
 */
const requestCache = new WeakMap<Scenario['workload'], Requests>();

export function writeScript(scenario: Scenario): Script {
  const cached = scriptCache.get(scenario);
  if (cached !== undefined) return cached;
  const script = {
    phases: phasesOf(scenario),
    requests: requestsOf(scenario),
    onMessage: messageFaults(scenario),
    filters: filtersOf(scenario),
    interruptions: interruptionsOf(scenario),
  };
  scriptCache.set(scenario, script);
  return script;
}

function requestsOf({ workload, model, seed: runSeed }: Scenario): Requests {
  const seed = model.arrivals === 'random' ? runSeed : undefined;
  const cached = requestCache.get(workload);
  const requests = cached && cached.seed === seed ? cached : new Requests({ workload, duration: NOT_AGAIN }, seed);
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

function phasesOf({ faults, workload, duration }: Scenario): Phase[] {
  const phases = faults.flatMap((fault, index): Phase[] => {
    const at = dueOf(fault);
    if (at === undefined || isImmediate(fault)) return [];
    if (aimedAt(fault) !== undefined) return fault.staged ? [{ at, fault: index, phase: 'filter' }] : [];
    const end = endOf(fault);
    const begin: Phase = { at, fault: index, phase: 'begin' };
    return end === undefined ? [begin] : [begin, { at: end, fault: index, phase: 'end' }];
  });
  workload.forEach((request, index) => {
    const at = request.staged && dueOf(request);
    if (at !== undefined) phases.push({ at, fault: index, phase: 'request' });
  });
  // The sort is stable, so a fault's start stays before its end.
  return phases
    .filter(({ at }) => at <= duration)
    .sort((a, b) => a.at - b.at || RANKS[a.phase] - RANKS[b.phase] || a.fault - b.fault);
}

function filtersOf({ faults }: Scenario): Filter[] {
  return faults.flatMap((one, fault) => {
    const { messages } = one.staged ?? {};
    return messages
      ? { fault, until: endOf(one) ?? NOT_AGAIN, nth: messages.nth, matches: matchMessages(messages) }
      : [];
  });
}

function interruptionsOf({ faults }: Scenario): Map<TrueTime, number> {
  const events = new Map<TrueTime, number>();
  for (const fault of faults) {
    const event = eventBefore(fault);
    const at = dueOf(fault) ?? 0;
    if (event !== undefined) events.set(at, Math.min(event, events.get(at) ?? event));
  }
  return events;
}

function messageFaults({ faults }: Scenario): Map<Address, number[]> {
  const byAddress = new Map<Address, number[]>();
  faults.forEach((fault, index) => {
    const address = aimedAt(fault);
    if (address !== undefined && !fault.staged) byAddress.set(address, [...(byAddress.get(address) ?? []), index]);
  });
  return byAddress;
}
