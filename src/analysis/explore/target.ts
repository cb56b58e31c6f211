/** The target of a search: a claim to violate, or a situation to reach. */

import { present } from '../../core/base/assert.ts';
import type { Scenario, TrueTime } from '../../core/model/scenario.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { advance, begin, type Simulation } from '../../core/sim/engine/simulation.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import { situationNamed } from '../verify/never.ts';

export interface Target {
  /** `work` and `cost` are losses beside the original rules. Only the search for a breaking run looks for them. */
  readonly kind: 'claim' | 'situation' | 'work' | 'cost';
  readonly id: string;
  readonly title: string;
}

export interface Hit {
  readonly target: Target;
  readonly at: TrueTime;
  /** The events that show it. The last one is where it occurred. */
  readonly events: readonly EventId[];
  readonly message: string;
  /** The run up to the hit, or slightly beyond. */
  readonly simulation: Simulation;
}

export interface Found {
  readonly scenario: Scenario;
  readonly hit: Hit;
}

/** All claims and situations of a protocol. */
export function targetsOf(protocol: ProtocolDefinition): readonly Target[] {
  return [
    ...protocol.monitors.map(({ id, claim }): Target => ({ kind: 'claim', id, title: claim })),
    ...protocol.situations.map(({ id, title }): Target => ({ kind: 'situation', id, title })),
  ];
}

export function targetNamed(protocol: ProtocolDefinition, id: string): Target {
  const kind = situationNamed(protocol, id) === undefined ? 'claim' : 'situation';
  return present(
    targetsOf(protocol).find((one) => one.kind === kind && one.id === id),
    `target ${id}`,
  );
}

/** What a search looks for if nothing is named. */
export function safetyClaimsOf(protocol: ProtocolDefinition): readonly Target[] {
  return targetsOf(protocol).filter((_, index) => protocol.monitors[index]?.type === 'safety');
}

/** Whether the search is for the scenario's `goal` line. It then keeps all that the question is about. */
export function isGoal([first]: readonly Target[], protocol: ProtocolDefinition): boolean {
  return first?.kind === 'situation' && situationNamed(protocol, first.id)?.goal !== undefined;
}

/** Simulation work between two checks for a hit, so that an early hit ends the run early. */
const SLICE = 2_000;
/** A run is abandoned after this many events without a hit, so that the search can try many runs. */
export const MAX_EVENTS = 200_000;

/** Runs the scenario until it shows one of the targets; undefined if it never does. */
export function hitIn(
  scenario: Scenario,
  protocol: ProtocolDefinition,
  ...targets: readonly Target[]
): Hit | undefined {
  let simulation = begin(scenario, protocol);
  for (;;) {
    const hit = firstHitIn(simulation, targets);
    if (hit !== undefined) return hit;
    if (simulation.status !== 'running' || simulation.trace.length > MAX_EVENTS) return undefined;
    simulation = advance(simulation, scenario.duration, SLICE);
  }
}

/** The run to its end, or to at least so many events. */
export function runUpTo(scenario: Scenario, protocol: ProtocolDefinition, events: number): Simulation {
  let run = begin(scenario, protocol);
  while (run.status === 'running' && run.trace.length < events) run = advance(run, scenario.duration, SLICE);
  return run;
}

/** The earliest hit in the run as far as it is computed. */
export function firstHitIn(simulation: Simulation, targets: readonly Target[]): Hit | undefined {
  return targets.flatMap((target) => shownBy(simulation, target) ?? []).sort((a, b) => a.at - b.at)[0];
}

function shownBy(simulation: Simulation, target: Target): Hit | undefined {
  if (target.kind === 'claim') {
    const verdict = simulation.verdicts.find(({ claim }) => claim === target.id);
    if (verdict?.holds !== false || verdict.at === null) return undefined;
    return { target, at: verdict.at, events: verdict.events, message: verdict.message, simulation };
  }
  const match = simulation.matches.find(({ situation }) => situation === target.id);
  return match === undefined
    ? undefined
    : { target, at: match.at, events: match.events, message: target.title, simulation };
}

/** The violation in a counterexample of `verify`. */
export function violationIn(shown: Scenario, protocol: ProtocolDefinition, claim: string): Hit {
  return present(hitIn(shown, protocol, targetNamed(protocol, claim)), 'violation in the run that shows it');
}
