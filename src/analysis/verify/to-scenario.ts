/**
 * Converts a counterexample into an ordinary scenario. It is returned only if the simulator reproduces the violation.
 */
import { STEP } from '../../core/hand/play.ts';
import type { ProcessId, Scenario } from '../../core/model/scenario.ts';
import type { EventKind } from '../../core/model/trace/trace-event.ts';
import { normalScenario } from '../../core/scenario/normal.ts';
import { runToEnd, type Simulation } from '../../core/sim/engine/simulation.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import { drawWithin } from '../../core/sim/randomness.ts';
import type { Action } from './actions.ts';
import { situationNamed } from './never.ts';
import type { Counterexample, Way } from './path.ts';
import { replay, schedule } from './schedule.ts';
import type { System } from './system.ts';

/** The times between two steps to try, µs. The second is for a protocol whose clocks must all but stand still. */
const STEPS = [STEP, 1];

/** Bounds the seed search. Each try takes a few hundred ns. */
const MAX_SEEDS = 10_000_000;

/** A scenario that reproduces the violation, preferably by exactly these steps. undefined if no timing works. */
export function toScenario(
  base: Scenario,
  protocol: ProtocolDefinition,
  system: System,
  found: Counterexample,
): Scenario | undefined {
  let inexact: Scenario | undefined;
  for (const run of runs(base, protocol, system, found)) {
    if (!shows(run, found.violation.claim)) continue;
    if (follows(run, found.actions)) return run.scenario;
    inexact ??= run.scenario;
  }
  return inexact;
}

/** Whether the run breaks the claim, or reaches the situation, with this id. */
export function shows({ protocol, verdicts, matches }: Simulation, id: string): boolean {
  if (situationNamed(protocol, id) !== undefined) return matches.some(({ situation }) => situation === id);
  return verdicts.some(({ claim, holds }) => claim === id && holds === false);
}

/** A scenario that follows the path, with the time of its last step. */
export function runTo(
  base: Scenario,
  protocol: ProtocolDefinition,
  system: System,
  way: Way,
): { readonly scenario: Scenario; readonly at: number } | undefined {
  for (const run of runs(base, protocol, system, way))
    if (follows(run, way.actions)) return { scenario: run.scenario, at: lastStepOf(run.scenario, way.actions) };
  return undefined;
}

/** Steps are evenly spaced, and the run ends one interval after the last. */
function lastStepOf({ duration }: Scenario, { length }: readonly Action[]): number {
  return (duration / (length + 1)) * length;
}

/** Simulates the path under each candidate timing. */
function* runs(base: Scenario, protocol: ProtocolDefinition, system: System, way: Way): Generator<Simulation> {
  const steps = replay(system, way);
  const seed = seedFor(steps.picked, system.processes.lanes, base.seed);
  if (seed === undefined) return;
  for (const step of STEPS) {
    const normal = normalScenario({ ...base, seed, title: '', notes: '', ...schedule(steps, step) }, protocol);
    if (normal.ok) yield runToEnd(normal.value, protocol);
  }
}

/**
 * The event kind for each action. Losses are omitted. A late start is a
 * `resume`.
 */
const EVENTS: Readonly<Partial<Record<Action['kind'], EventKind>>> = {
  deliver: 'receive',
  timeout: 'timer',
  trigger: 'timer',
  ask: 'invoke',
  crash: 'crash',
  restart: 'restart',
};
const ACTION_EVENTS: ReadonlySet<EventKind> = new Set(Object.values(EVENTS));

/** Whether the run has exactly the path's event kinds, in order. Ignores opening faults and messages to oneself. */
function follows({ trace, scenario }: Simulation, actions: readonly Action[]): boolean {
  const kinds: EventKind[] = [];
  for (let id = 0; id < trace.countAt(lastStepOf(scenario, actions)); id += 1) {
    const event = trace.event(id);
    const kind = event.kind === 'resume' ? 'restart' : event.kind;
    const isOpening = event.at === 0 && event.cause !== undefined && trace.kind(event.cause) === 'fault';
    const isFromItself = event.kind === 'receive' && event.from === event.process;
    if (ACTION_EVENTS.has(kind) && !isFromItself && !isOpening) kinds.push(kind);
  }
  return kinds.join() === actions.flatMap(({ kind }) => EVENTS[kind] ?? []).join();
}

/** Searches for a seed under which `pick` gives the path's choices. undefined if none is found. */
function seedFor(picked: System['picked'], lanes: readonly ProcessId[], firstSeed: number): number | undefined {
  const counts = new Map<string, number>();
  const wanted = picked.map(({ lane, incarnation, place, count }) => {
    // Must match the address that `node.pick` uses in the sandbox.
    const prefix = `${lanes[lane]}/${incarnation}/pick`;
    const number = counts.get(prefix) ?? 0;
    counts.set(prefix, number + 1);
    return { address: `${prefix}/${number}`, place, count };
  });
  for (let tried = 0; tried < MAX_SEEDS; tried += 1) {
    const seed = (firstSeed + tried) % MAX_SEEDS;
    if (wanted.every(({ address, place, count }) => drawWithin(seed, address, [0, count - 1]) === place)) return seed;
  }
  return undefined;
}
