/**
 * Collects facts for the manual by running a protocol's gallery. The fields of messages and steps are declared only as
 * types, so they must be observed.
 */
import { present } from '../../src/core/base/assert.ts';
import type { Scenario } from '../../src/core/model/scenario.ts';
import { formatProblems } from '../../src/core/scenario/problems.ts';
import { parseText } from '../../src/core/scenario/text/text.ts';
import { runToEnd, type Simulation } from '../../src/core/sim/engine/simulation.ts';
import { isTransportStep } from '../../src/core/sim/network/transport/steps.ts';
import type { ProtocolDefinition } from '../../src/core/sim/protocol.ts';
import { catalog } from '../../src/protocols/catalog.ts';

export interface GalleryFacts {
  readonly runs: readonly { readonly path: string; readonly scenario: Scenario; readonly broken: readonly string[] }[];
  /** The fields of each type of message. */
  readonly messages: Map<string, Set<string>>;
  /** The fields of each step. */
  readonly steps: Map<string, Set<string>>;
  /** The first occurrence of each step, as a sentence. The kernel's step `role` needs no example. */
  readonly sentences: Map<string, string>;
}

/** Gives the finished run with this `protocol/path` and scenario text. */
export type RunOf = (name: string, text: string) => Simulation;

function simulate(name: string, text: string): Simulation {
  const parsed = parseText(text, catalog);
  if (!parsed.ok) throw new Error(`${name}: ${formatProblems(parsed.error)}`);
  return runToEnd(parsed.value, present(catalog(parsed.value.protocol), name));
}

export function galleryFacts(protocol: ProtocolDefinition, runOf: RunOf = simulate): GalleryFacts {
  const names: Omit<GalleryFacts, 'runs'> = {
    messages: new Map(),
    steps: new Map(),
    sentences: new Map([['role', '']]),
  };
  const runs = protocol.gallery.map(({ path, text }) => {
    const run = runOf(`${protocol.id}/${path}`, text);
    collectNames(run, names);
    const broken = run.verdicts.filter(({ holds }) => holds === false).map(({ claim }) => claim);
    return { path, scenario: run.scenario, broken };
  });
  return { runs, ...names };
}

function collectNames({ trace, protocol }: Simulation, { messages, steps, sentences }: Omit<GalleryFacts, 'runs'>) {
  for (let id = 0; id < trace.length; id += 1) {
    const kind = trace.kind(id);
    if (kind === 'send') addFields(messages, trace.word(id), trace.extra(id));
    if (kind !== 'step' || isTransportStep(trace, id)) continue;
    const name = trace.word(id);
    addFields(steps, name, trace.extra(id));
    if (!sentences.has(name)) sentences.set(name, protocol.sentence(trace.event(id)) ?? '');
  }
}

function addFields(known: Map<string, Set<string>>, name: string, value: unknown): void {
  const fields = known.get(name) ?? new Set();
  if (typeof value === 'object' && !Array.isArray(value))
    for (const field of Object.keys(value ?? {})) fields.add(field);
  known.set(name, fields);
}
