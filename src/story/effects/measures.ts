/** The results of a run, as its protocol states them. */

import * as strings from '#strings/differences.ts';
import { abridged, kebabCase } from '../../core/base/words.ts';
import type { ProcessId } from '../../core/model/scenario.ts';
import { isNarrated } from '../../core/sim/changes/changed-protocol.ts';
import { countMeasure } from '../../core/sim/define/measures.ts';
import { passingWorld, type Simulation } from '../../core/sim/engine/simulation.ts';
import type { Fact } from '../../core/sim/protocol/presentation.ts';
import type { Measure, RunResult } from '../../core/sim/protocol/work.ts';

export const LONGEST_VALUE = 40;

/** The results that are numbers. If two names in a user's code give the same id, the first keeps it. */
export function measuresOf(run: Simulation): readonly Measure[] {
  const byId = new Map<string, Measure>();
  for (const one of resultsOf(run)) if ('value' in one && !byId.has(one.id)) byId.set(one.id, one);
  return [...byId.values()];
}

/** Code of one's own is measured by how often a process takes a leading role, and by the state in which its running processes end. */
export function resultsOf(run: Simulation): readonly RunResult[] {
  const { protocol, reached } = run;
  const world = passingWorld(run, reached);
  if (protocol.measures !== undefined || isNarrated(protocol)) return protocol.measures?.(world, run) ?? [];
  const taken = run.trace.steps('role').map((id) => run.trace.seen(id));
  const roles = protocol.roles
    .filter(({ tone }) => tone === 'leading')
    .map(({ id, title }) => {
      const times = taken.filter((step) => step.kind === 'step' && step.detail.role === id).length;
      return countMeasure(kebabCase(`times ${id}`), strings.timesInRole(title), times);
    });
  const values = world.processes
    .filter(({ client, status }) => !client && status !== 'crashed')
    .flatMap(({ id, snapshot }) => protocol.describe(snapshot).facts.map((fact) => finalValue(fact, id)));
  return [...roles, ...values];
}

function finalValue({ name: field, value }: Fact, process: ProcessId): RunResult {
  const result = { name: strings.finalValue(field, process), text: abridged(value, LONGEST_VALUE) };
  const number = Number(value);
  const isNumber = Number.isFinite(number) && String(number) === value;
  return isNumber ? { ...result, id: kebabCase(`${field} ${process}`), value: number, unit: 'count' } : result;
}
