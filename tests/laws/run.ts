/** What the laws compare: a run as text, whole and at moments. */

import { PersistentVector } from '../../src/core/base/persistent-vector.ts';
import type { Scenario } from '../../src/core/model/scenario.ts';
import { parseText } from '../../src/core/scenario/text/text.ts';
import { advance, begin, type Simulation, worldAt } from '../../src/core/sim/engine/simulation.ts';
import type { ProtocolDefinition } from '../../src/core/sim/protocol.ts';
import { catalog } from '../../src/protocols/catalog.ts';

export function eventsOf({ trace }: Simulation): string[] {
  return Array.from({ length: trace.length }, (_, id) => JSON.stringify(trace.event(id)));
}

/** Events, verdicts, matches, operations: everything a run says. */
export function printed(simulation: Simulation): string {
  const { verdicts, matches, reached, status, trace } = simulation;
  return `${eventsOf(simulation).join('\n')}\n${JSON.stringify([verdicts, matches, trace.operations, reached, status])}`;
}

/** A world without the machines inside its snapshots. */
export function printedWorld(simulation: Simulation, at: number): string {
  const { processes, links, flights, events } = worldAt(simulation, at);
  const plain = processes.map(({ snapshot, snapshotBefore, stable, ...state }) => ({
    ...state,
    value: snapshot.value,
    before: snapshotBefore?.value,
    description: simulation.protocol.describe(snapshot),
    // A vector shares its nodes with longer versions, whose elements are not part of it.
    stable: JSON.stringify(stable, (_, value) => (value instanceof PersistentVector ? value.slice(0) : value)),
  }));
  return JSON.stringify([events, plain, links, flights]);
}

export function whole(scenario: Scenario, protocol: ProtocolDefinition, spacing?: number): Simulation {
  return advance(begin(scenario, protocol, spacing), scenario.duration);
}

export function scenarioOf(text: string): { readonly scenario: Scenario; readonly protocol: ProtocolDefinition } {
  const parsed = parseText(text, catalog);
  if (!parsed.ok) throw new Error(parsed.error.map(({ line, message }) => `line ${line}: ${message}`).join('\n'));
  const protocol = catalog(parsed.value.protocol);
  if (protocol === undefined) throw new Error(`no protocol ${parsed.value.protocol}`);
  return { scenario: parsed.value, protocol };
}

export const BROKEN_CLAIM =
  'A claim breaks without a flaw. Fix the algorithm (duplicates? `durable`?), or give the claim a premise (docs/dev/protocol-parts.md#claims)';
