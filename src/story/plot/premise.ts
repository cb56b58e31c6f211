/** What else decides a plot's numbers: all that its runs have in common, and a lack of chance. */

import * as strings from '#strings/plot.ts';
import * as settingTitles from '#strings/setting-titles.ts';
import { isSame } from '../../core/base/is-same.ts';
import { abridged, joined } from '../../core/base/words.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { printFaultLine, printSettings } from '../../core/scenario/text/print.ts';
import { printDuration, printDurations } from '../../core/scenario/units.ts';
import { lettersOf } from '../../core/sim/display-name.ts';
import { nameOf } from '../names.ts';
import type { Plot } from './plot-data.ts';
import type { Variant } from './variants.ts';

const MAX_PARTS = 8;

export function tellPremise({ variants, dots }: Plot): string {
  const parts = variants.map(partsOf);
  const common = parts[0]?.filter((part) => parts.every((own) => own.includes(part))) ?? [];
  const named = common.slice(0, MAX_PARTS).map((part) => abridged(part, 70));
  const isFixed =
    variants.every(
      ({ scenario: { network, plot } }) => network.delay[0] === network.delay[1] && !network.loss && !plot,
    ) && dots.every((row) => row.length > 1 && row.every(({ values }) => isSame(values, row[0]?.values)));
  const hasRandomCrash = variants.some(({ scenario }) =>
    scenario.faults.some(({ kind }, index) => kind === 'crash' && isDrawn(scenario, index)),
  );
  const variesCount = variants[0]?.titles.includes(settingTitles.processes);
  return joined([
    named.length > 0 && strings.premise(named.join(' · '), common.length - named.length),
    ...(variesCount ? new Set(variants.map(tellCast)) : []),
    isFixed && strings.noChance,
    hasRandomCrash && strings.sentMessagesArrive,
  ]);
}

/** A number of processes may include others than servers, such as a chain's controllers. */
function tellCast(variant: Variant): string | undefined {
  const kinds = variant.scenario.processes.map((id) => nameOf(variant, id).replace(/ ?\d+$/, ''));
  const parts = [...new Set(kinds)].map((kind) => `${kinds.filter((one) => one === kind).length} × ${kind}`);
  const isMixed = new Set(variant.scenario.processes.map(lettersOf)).size > 1;
  return isMixed ? strings.castIs(variant.protocol.id, kinds.length, parts.join(' + ')) : undefined;
}

/** As scenario text, with what is most easily overlooked first. */
function partsOf({ scenario, protocol }: Variant): readonly string[] {
  const { faults, network, duration } = scenario;
  const lines = printSettings({ ...scenario, faults: [] }, protocol).split('\n');
  const settings = lines.flatMap(
    (line) => (/^(?:network|model|set) \S+=/.test(line) ? line.match(/\S+=(?:"[^"]*"|\S+)/g) : null) ?? [],
  );
  return [
    ...new Set([
      `duration=${printDuration(duration)}`,
      `delay=${printDurations(network.delay)}`,
      ...lines.filter((line) => /^(?:break|rule|set \w+) /.test(line)),
      ...faults.filter((_, index) => !isDrawn(scenario, index)).map(printFaultLine),
      ...settings,
      ...lines.filter((line) => /^(?:@|when |initial )/.test(line)),
    ]),
  ];
}

function isDrawn({ plot }: Scenario, fault: number): boolean {
  return Object.keys(plot?.vary ?? {}).some((name) => name.startsWith(`fault${fault + 1}.`));
}
