/** The values of fields that the editors suggest. */

import type { Pieces } from '../../../core/base/pieces.ts';
import type { ProcessId, Scenario } from '../../../core/model/scenario.ts';
import { sampleRuns } from '../../../core/scenario/validate/field-samples.ts';
import { valueText } from '../../../core/sim/goal/print-value.ts';
import { valueOfJson } from '../../../core/sim/goal/values.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';

/** The values seen of each field, by owner. An owner is a process, or an event such as `step commit`. */
export type Samples = ReadonlyMap<string, ReadonlyMap<string, readonly string[]>>;

export const NO_SAMPLES: Samples = new Map();

const MAX_GALLERY_RUNS = 6;
const MAX_VALUES = 12;
const MAX_VALUE_LENGTH = 24;

/** Values come first from the scenario's own run. */
export function* collectSamples(scenario: Scenario, protocol: ProtocolDefinition): Pieces<Samples> {
  const notes = new Map<string, Map<string, readonly string[]>>();
  for (const { words, owners } of yield* sampleRuns(scenario, protocol, ({ length }) => length > MAX_GALLERY_RUNS)) {
    const strangers = words.processes.filter(
      (id) => !scenario.processes.includes(id) && !scenario.clients.includes(id),
    );
    const isUseful = (text: string) =>
      text.length <= MAX_VALUE_LENGTH &&
      !/^"[[{]|^\[.*[^\d,\]]/.test(text) &&
      !strangers.includes(text.replace(/^\d+\./, ''));
    for (const [owner, seen] of owners) {
      const fields = notes.get(owner) ?? new Map<string, readonly string[]>();
      notes.set(owner, fields);
      for (const [field, values] of seen) {
        const texts = [...values].map((json) => valueText(valueOfJson(json))).filter(isUseful);
        fields.set(field, [...new Set([...(fields.get(field) ?? []), ...texts])].slice(0, MAX_VALUES));
      }
    }
    yield;
  }
  return notes;
}

export function valuesOf(samples: Samples, owners: readonly string[], field: string): readonly string[] {
  const values = new Set(owners.flatMap((owner) => samples.get(owner)?.get(field) ?? []));
  return [...values].sort((one, other) => one.localeCompare(other, 'en', { numeric: true })).slice(0, MAX_VALUES);
}

/** The processes of the same kind, whose fields take the same values. */
export function peersOf(id: ProcessId, { processes }: Scenario, protocol: ProtocolDefinition): readonly ProcessId[] {
  return processes.filter((one) => protocol.machineOf?.(one) === protocol.machineOf?.(id));
}
