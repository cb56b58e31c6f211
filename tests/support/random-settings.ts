/** A seeded change of an option, a flaw, a rule or the network, as the page offers them. */

import type { Scenario } from '../../src/core/model/scenario.ts';
import { rulesOf } from '../../src/core/rules/listing.ts';
import { normalScenario } from '../../src/core/scenario/normal.ts';
import { mistakesOf } from '../../src/core/sim/changes/rule-changes.ts';
import { sameGlobalFields } from '../../src/core/sim/engine/difference.ts';
import { runToEnd, type Simulation } from '../../src/core/sim/engine/simulation.ts';
import { setOption, toggleFlaw } from '../../src/store/option-edits.ts';
import { setRule } from '../../src/store/rule-edits.ts';
import { setNetwork } from '../../src/store/setting-edits.ts';
import type { Pick } from './random-clicks.ts';

export function withSetting(run: Simulation, pick: Pick): Simulation {
  for (;;) {
    const edited = normalScenario(randomSetting(run, pick), run.protocol);
    if (edited.ok && !sameGlobalFields(edited.value, run.scenario)) return runToEnd(edited.value, run.protocol);
  }
}

function randomSetting({ scenario, protocol }: Simulation, pick: Pick): Scenario {
  const factor = pick([0.1, 0.25, 0.5, 2, 4]);
  const scale = (value: number) => Math.round(value * factor);
  const [shortest, longest] = scenario.network.delay;
  const options = protocol.options.map((option) => {
    const old = scenario.options[option.id] ?? option.fallback;
    if (option.kind === 'choice') return setOption(option.id, pick(option.choices), option.fallback);
    const value =
      typeof old === 'object' ? ([scale(old[0]), scale(old[1])] as const) : typeof old === 'number' ? scale(old) : !old;
    return setOption(option.id, value, option.fallback);
  });
  const rules = rulesOf(protocol).flatMap((rule) =>
    mistakesOf(rule, protocol).map(({ text }) => setRule(protocol, rule.id, text)),
  );
  const flaws = protocol.flaws.map(({ id }) => toggleFlaw(id));
  const network = [setNetwork({ delay: [scale(shortest), scale(longest)] })];
  return pick(
    pick(
      [options, options, options, flaws, network, ...Array(8).fill(rules)].filter(({ length }) => length > 0),
    ) as typeof options,
  )(scenario);
}
