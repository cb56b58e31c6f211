/** The scenario's external inputs in time order: fault starts, fault ends and client requests. */

import type { Address, Fault, Request, Scenario, TrueTime } from '../../model/scenario.ts';
import { matchMessages, type Sent } from '../selection/match-messages.ts';
import { eventBefore, isImmediate, plannedTimeOf } from '../staging/written.ts';
import { NOT_AGAIN, Requests } from './requests.ts';

export interface Phase {
  readonly at: TrueTime;
  /** An index into `faults`, or into `workload` if the phase is `request`. */
  readonly fault: number;
  /** `filter` and `request` only resolve their line, and record no event. */
  readonly phase: 'begin' | 'end' | 'filter' | 'request';
}

export interface Script {
  readonly phases: readonly Phase[];
  /** The phases after the end of the run. */
  readonly later: readonly Phase[];
  readonly requests: Requests;
  /** Indices of the faults on single messages, by address, in scenario order. */
  readonly onMessage: ReadonlyMap<Address, readonly number[]>;
  readonly filters: readonly Filter[];
  /**
   * Maps the time of each fault that has an `afterEvent` to the earliest `afterEvent` among the faults at that time.
   */
  readonly interruptions: ReadonlyMap<TrueTime, number>;
}

/** A fault on a kind of message. */
interface Filter {
  readonly fault: number;
  readonly until: TrueTime;
  readonly nth: number | undefined;
  readonly matches: (sent: Sent) => boolean;
}

/**
 * The order within one instant. Filters come first, so that they catch messages sent by a trigger. Requests come last,
 * so that they choose their server after the faults have taken effect.
 */
const RANKS = { filter: 0, begin: 1, end: 1, request: 2 };

const NO_LINES = { phases: [], later: [], onMessage: new Map(), filters: [], interruptions: new Map() };

const scriptCache = new WeakMap<Scenario, Script>();
/**
 * Cached by workload, so that other edits reuse the requests. They are generated past the duration, since that can be
 * edited.
 */
const requestCache = new WeakMap<Scenario['workload'], Requests>();

export function writeScript(scenario: Scenario): Script {
  const cached = scriptCache.get(scenario);
  if (cached !== undefined) return cached;
  const script = extendScript(NO_LINES, { faults: [], workload: [] }, scenario);
  scriptCache.set(scenario, script);
  return script;
}

/**
 * Extends the script of `before` to `scenario`, which may only append lines and extend the duration. Only the appended
 * lines are read.
 */
export function extendScript(
  script: Omit<Script, 'requests'>,
  before: Pick<Scenario, 'faults' | 'workload'>,
  scenario: Scenario,
): Script {
  const faults = linesFrom(before.faults.length, scenario.faults);
  const added = phasesOf(faults, linesFrom(before.workload.length, scenario.workload));
  // The sort is stable, so a fault's start stays before its end.
  const phases = script.phases
    .concat(script.later, added)
    .sort((a, b) => a.at - b.at || RANKS[a.phase] - RANKS[b.phase] || a.fault - b.fault);
  const later = phases.splice(phases.findLastIndex(({ at }) => at <= scenario.duration) + 1);
  return {
    phases,
    later,
    requests: requestsOf(scenario),
    onMessage: withMessageFaults(script.onMessage, faults),
    filters: script.filters.concat(filtersOf(faults)),
    interruptions: withInterruptions(script.interruptions, faults),
  };
}

/** Faults or requests, each paired with its index in the scenario. */
type Lines<Line> = readonly (readonly [index: number, line: Line])[];

function linesFrom<Line>(first: number, lines: readonly Line[]): Lines<Line> {
  return lines.slice(first).map((line, place) => [first + place, line]);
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

function phasesOf(faults: Lines<Fault>, workload: Lines<Request>): Phase[] {
  const phases = faults.flatMap(([index, fault]): Phase[] => {
    const at = plannedTimeOf(fault);
    if (at === undefined || isImmediate(fault)) return [];
    if (aimedAt(fault) !== undefined) return fault.staged ? [{ at, fault: index, phase: 'filter' }] : [];
    const end = endOf(fault);
    const begin: Phase = { at, fault: index, phase: 'begin' };
    return end === undefined ? [begin] : [begin, { at: end, fault: index, phase: 'end' }];
  });
  for (const [index, request] of workload) {
    const at = request.staged && plannedTimeOf(request);
    if (at !== undefined) phases.push({ at, fault: index, phase: 'request' });
  }
  return phases;
}

function filtersOf(faults: Lines<Fault>): Filter[] {
  return faults.flatMap(([fault, one]) => {
    const { messages } = one.staged ?? {};
    return messages
      ? { fault, until: endOf(one) ?? NOT_AGAIN, nth: messages.nth, matches: matchMessages(messages) }
      : [];
  });
}

function withInterruptions(earlier: Script['interruptions'], faults: Lines<Fault>): Script['interruptions'] {
  const events = new Map(earlier);
  for (const [, fault] of faults) {
    const event = eventBefore(fault);
    const at = plannedTimeOf(fault) ?? 0;
    if (event !== undefined) events.set(at, Math.min(event, events.get(at) ?? event));
  }
  return events;
}

function withMessageFaults(earlier: Script['onMessage'], faults: Lines<Fault>): Script['onMessage'] {
  const byAddress = new Map(earlier);
  for (const [index, fault] of faults) {
    const address = aimedAt(fault);
    if (address !== undefined && !fault.staged) byAddress.set(address, [...(byAddress.get(address) ?? []), index]);
  }
  return byAddress;
}
