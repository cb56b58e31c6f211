/** The results that differ between two finished runs: a protocol's measures, and the answers that clients got. */

import * as strings from '#strings/differences.ts';
import { isSame } from '../../core/base/is-same.ts';
import { eventsOfKind } from '../../core/sim/define/work.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { amountText } from '../../core/sim/protocol/amount-text.ts';
import type { Cost, RunResult } from '../../core/sim/protocol/work.ts';
import type { Change } from './compare-work.ts';
import { resultsOf } from './measures.ts';

export function changedMeasures(run: Simulation, without: Simulation): readonly Change[] {
  const others = resultsOf(without).map(comparable);
  const hasCrashMore = eventsOfKind(run.trace, 'crash').length > eventsOfKind(without.trace, 'crash').length;
  const isSameLoad = isSame(run.scenario.options, without.scenario.options);
  const results = resultsOf(run).map(comparable);
  return results.flatMap(({ name, text, cost }): Change[] => {
    const other = others.find((one) => one.name === name);
    if (other === undefined || other.text === text) return [];
    const row = { name, before: other.text, now: text };
    const said = strings.instead(name, text, other.text);
    if (cost === undefined || other.cost === undefined) return [{ kind: 'absorbed', name, text: said, row }];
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
        row,
        text: /\d/.test(text) ? strings.insteadHere(name, text, other.text) : said,
        summary: { topic: cost.kind === 'harm' ? name : '', brief: said, size },
      },
    ];
  });
}

/** A result as it is told, with a cost of which more is always worse. */
interface Comparable {
  readonly name: string;
  readonly text: string;
  readonly cost: (Cost & { readonly value: number }) | undefined;
}

function comparable(result: RunResult): Comparable {
  if (!('value' in result))
    return { ...result, cost: result.harm === undefined ? undefined : { kind: 'harm', value: result.harm } };
  const { name, value, unit, text = amountText(value, unit), cost } = result;
  const counted = value < (cost?.from ?? value) ? 0 : value;
  return { name, text, cost: cost && { ...cost, value: cost.isLessWorse ? -counted : counted } };
}
