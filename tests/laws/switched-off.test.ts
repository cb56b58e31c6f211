/** A rule or an option that the page calls switched off has no say in the run. */
import { describe, expect, it } from 'vitest';
import { rulesOf } from '../../src/core/rules/listing.ts';
import { usesIn } from '../../src/core/rules/rule.ts';
import { normalScenario } from '../../src/core/scenario/normal.ts';
import { ruleLacks } from '../../src/core/scenario/sections-off.ts';
import { unmetNeed } from '../../src/core/scenario/validate/option-fit.ts';
import { advance, begin } from '../../src/core/sim/engine/simulation.ts';
import { counter } from '../support/counter.ts';
import { everyOther } from '../support/run-count.ts';
import { protocols } from '../support/tested-protocols.ts';
import { scenarioOf } from './run.ts';

const checked = counter();
const MAX_WORK = 1500;

function valuesOf({ kind, choices, fallback, min, max }) {
  if (kind === 'boolean') return [false, true];
  if (kind === 'choice' || kind === 'text') return choices ?? [];
  return [min, max].map((value) => (Array.isArray(fallback) ? [value, value] : value));
}

const needsOf = ({ options, listing = [] }) => [...options, ...listing].flatMap(({ needs }) => needs ?? []);

describe.each(protocols)('in $id', (protocol) => {
  const optionOf = (need) => protocol.options.find(({ id }) => id === need.option);
  const eventsOf = (scenario) => {
    const { trace } = advance(begin(scenario, protocol), scenario.duration, MAX_WORK);
    // A step may note a number that nothing uses, as φ's deviation under the exponential model.
    return JSON.stringify(Array.from({ length: trace.length }, (_, id) => ({ ...trace.event(id), detail: null })));
  };
  const withEachValue = (scenario, option) =>
    valuesOf(option)
      .map((value) => normalScenario({ ...scenario, options: { ...scenario.options, [option.id]: value } }, protocol))
      .flatMap((result) => (result.ok ? [result.value] : []));
  const gallery = () => protocol.gallery.map(({ text }) => ({ ...scenarioOf(text).scenario }));

  it('each need names an option and values that it has', () => {
    const isKnown = (need) =>
      (need.values === 'positive' ? [0] : need.values).every((value) => valuesOf(optionOf(need)).includes(value));
    expect(needsOf(protocol).filter((need) => !isKnown(need))).toEqual([]);
  });

  const switches = [...new Set(needsOf({ ...protocol, options: [] }).map(optionOf))];
  it.each(switches)('no process asks a rule that $id has switched off', (option) => {
    for (const scenario of everyOther(gallery()).flatMap((one) => withEachValue(one, option))) {
      const off = rulesOf(protocol).filter((rule) => ruleLacks(rule, scenario, protocol));
      if (off.length === 0) continue;
      checked.add('rules', off.length);
      const only = off.map(({ id }) => id);
      const uses = usesIn(() => advance(begin(scenario, protocol), scenario.duration, MAX_WORK), { only });
      const asked = off.filter(({ id, source }) => uses.some(({ rule }) => rule.id === id && rule.source === source));
      expect(
        asked.map(({ id }) => id),
        `${scenario.title} ${JSON.stringify(scenario.options)}`,
      ).toEqual([]);
    }
  });

  it.each(protocol.options.filter(({ needs }) => needs))('the option $id changes nothing while it is off', (option) => {
    const off = gallery()
      .map((run) => withEachValue(run, optionOf(option.needs)).filter((one) => unmetNeed(option, one, protocol)))
      .filter(({ length }) => length > 0);
    expect(off).not.toEqual([]);
    for (const scenario of everyOther(off).flat()) {
      const variants = withEachValue(scenario, option);
      const traces = new Set(variants.map(eventsOf));
      checked.add('options', Number(variants.length > 1));
      expect(traces.size, `${scenario.title} ${JSON.stringify(scenario.options)}`).toBeLessThan(2);
    }
  });
});

checked.atLeast({ rules: 4000, options: 300 });
