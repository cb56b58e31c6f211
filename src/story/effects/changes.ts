/** The results that differ between two finished runs: a protocol's measures, and the answers that clients got. */

import * as strings from '#strings/differences.ts';
import { isSame } from '../../core/base/is-same.ts';
import { abridged } from '../../core/base/words.ts';
import { isNarrated } from '../../core/sim/changes/changed-protocol.ts';
import { eventsOfKind } from '../../core/sim/define/work.ts';
import { passingWorld, type Simulation } from '../../core/sim/engine/simulation.ts';
import type { Measure } from '../../core/sim/protocol/work.ts';
import type { Change } from './compare-work.ts';

export const LONGEST_VALUE = 40;

export function changedMeasures(run: Simulation, without: Simulation): readonly Change[] {
  const others = measuresOf(without);
  const hasCrashMore = eventsOfKind(run.trace, 'crash').length > eventsOfKind(without.trace, 'crash').length;
  const isSameLoad = isSame(run.scenario.options, without.scenario.options);
  return measuresOf(run).flatMap(({ name, text, cost }): Change[] => {
    const other = others.find((one) => one.name === name);
    if (other === undefined || other.text === text) return [];
    const said = strings.instead(name, text, other.text);
    if (cost === undefined || other.cost === undefined) return [{ kind: 'absorbed', name, text: said }];
    const more = cost.value - other.cost.value;
    const gain = cost.kind === 'harm' ? 'better' : 'faster';
    // Harm that both runs have counts only if it doubles under the same load.
    const isShared = cost.kind === 'harm' && Math.min(cost.value, other.cost.value) > (cost.tolerance ?? 0);
    const isClear = Math.abs(more) > (cost.tolerance ?? 0) && (!isShared || (isSameLoad && more >= other.cost.value));
    // A negative cost counts finished work, of which there is less if a process that asked for it is gone.
    const kind = !isClear || (cost.value < 0 && hasCrashMore) ? 'absorbed' : more > 0 ? cost.kind : gain;
    // Relative, because measures have different units.
    const size = more / (Math.abs(cost.value) + Math.abs(other.cost.value) || 1);
    return [
      {
        kind,
        name,
        text: /\d/.test(text) ? strings.insteadHere(name, text, other.text) : said,
        summary: { topic: cost.kind === 'harm' ? name : '', brief: said, size },
      },
    ];
  });
}

/** Code of one's own is measured by how often a process takes a leading role, and by the state in which its running processes end. */
function measuresOf(run: Simulation): readonly Measure[] {
  const { protocol, reached } = run;
  const world = passingWorld(run, reached);
  if (protocol.measures !== undefined || isNarrated(protocol)) return protocol.measures?.(world, run) ?? [];
  const taken = run.trace.steps('role').map((id) => run.trace.seen(id));
  const roles = protocol.roles
    .filter(({ tone }) => tone === 'leading')
    .map(({ id, title }) => ({
      name: strings.timesInRole(title),
      text: String(taken.filter((step) => step.kind === 'step' && step.detail.role === id).length),
    }));
  const values = world.processes
    .filter(({ client, status }) => !client && status !== 'crashed')
    .flatMap(({ id, snapshot }) =>
      protocol
        .describe(snapshot)
        .facts.map(({ name, value }) => ({ name: strings.finalValue(name, id), text: abridged(value, LONGEST_VALUE) })),
    );
  return [...roles, ...values];
}
