/** Runs scenarios with code, for the tests of this room. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Scenario } from '../../src/core/model/scenario.ts';
import { toJson } from '../../src/core/scenario/json/to-json.ts';
import { formatProblem } from '../../src/core/scenario/problems.ts';
import { parseScenario } from '../../src/core/scenario/text-or-json.ts';
import { runToEnd, type Simulation, worldAt } from '../../src/core/sim/engine/simulation.ts';
import type { ProtocolDefinition } from '../../src/core/sim/protocol.ts';
import { printTrace } from '../../src/core/sim/trace-json.ts';
import { loadFor } from '../../src/protocols/load-for.ts';
import { loaded, protocolOf } from '../../src/protocols/loading.ts';
import { stateOf } from '../../src/sandbox/index.ts';

export const ALGORITHMS = ['echo', 'elections', 'quorum', 'two-phase-commit'] as const;

export function textOf(name: (typeof ALGORITHMS)[number]): string {
  return readFileSync(join(import.meta.dirname, 'algorithms', `${name}.scenario`), 'utf8');
}

export interface Opened {
  readonly scenario: Scenario;
  readonly protocol: ProtocolDefinition;
}

/** What is wrong with the text, line by line; empty: nothing. */
export async function problemsIn(text: string): Promise<readonly string[]> {
  await loadFor(text);
  const parsed = parseScenario(text, loaded);
  return parsed.ok ? [] : parsed.error.map(formatProblem);
}

export async function open(text: string): Promise<Opened> {
  await loadFor(text);
  const parsed = parseScenario(text, loaded);
  if (!parsed.ok) throw new Error(parsed.error.map(formatProblem).join('\n'));
  const protocol = protocolOf(parsed.value);
  if (protocol === undefined) throw new Error('no protocol');
  return { scenario: parsed.value, protocol };
}

export async function run(text: string): Promise<Simulation> {
  const { scenario, protocol } = await open(text);
  return runToEnd(scenario, protocol);
}

/** A run of three processes with this module. */
export function runModule(module: string, settings = 'custom duration=1s'): Promise<Simulation> {
  return run(`${settings}\n---\n${module}`);
}

/** Claims that do not hold, each with its message. */
export function broken({ verdicts }: Simulation): readonly string[] {
  return verdicts.filter(({ holds }) => holds === false).map(({ claim, message }) => `${claim}: ${message}`);
}

export function printed(simulation: Simulation): string {
  return printTrace(simulation, toJson(simulation.scenario, simulation.protocol));
}

/** Everything that can be seen of the world at a moment, states included. */
export function seenAt(simulation: Simulation, at: number): unknown {
  const { processes, ...world } = worldAt(simulation, at);
  return {
    ...world,
    processes: processes.map(({ snapshot, snapshotBefore, stable: _, ...process }) => ({
      ...process,
      state: stateOf(snapshot),
      before: snapshotBefore && stateOf(snapshotBefore),
    })),
  };
}
