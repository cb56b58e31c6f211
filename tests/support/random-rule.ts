/** Random changes of a rule: a usual mistake, one word replaced, or a new expression over its facts. */

import { runUpTo } from '../../src/analysis/explore/target.ts';
import { rulesOf } from '../../src/core/rules/listing.ts';
import { readRule } from '../../src/core/rules/read-rule.ts';
import type { RuleDefinition } from '../../src/core/rules/rule.ts';
import { isSameRule, mistakesOf, withRules } from '../../src/core/sim/changes/rule-changes.ts';
import type { Simulation } from '../../src/core/sim/engine/simulation.ts';
import type { ProtocolDefinition } from '../../src/core/sim/protocol.ts';
import { traceHash } from '../../src/core/sim/trace-json.ts';
import type { Pick } from './random-clicks.ts';

const CONSTANTS = [
  '0',
  '1',
  '2',
  '-1',
  '999999999999',
  '0ms',
  '-5ms',
  '50ms',
  '9999s',
  'none',
  'true',
  'false',
  '[]',
  '[7]',
  "'odd'",
];
const OPERATORS = ['=', '!=', '<', '<=', '>', '>=', '+', '-', '*', 'and', 'or'];

export function randomText(rule: RuleDefinition, protocol: ProtocolDefinition, pick: Pick): string {
  const atom = () =>
    pick(
      pick([true, true, false]) && rule.facts.length > 0
        ? rule.facts.map(({ name }) => name)
        : [...CONSTANTS, ...(rule.choices ?? [])],
    );
  const grown = (depth: number): string =>
    depth === 0
      ? atom()
      : pick([
          atom,
          () => `(${grown(depth - 1)} ${pick(OPERATORS)} ${grown(depth - 1)})`,
          () => `${pick(['min', 'max'])}(${grown(depth - 1)}, ${grown(depth - 1)})`,
          () => `(${grown(depth - 1)} / 2)`,
          () => `(not ${grown(depth - 1)})`,
        ])();
  const words = rule.is.match(/\w+|[<>!]=|\S/g) ?? [rule.is];
  const make = pick([
    () => pick([rule.leftOut ?? atom(), ...mistakesOf(rule, protocol).map(({ text }) => text)]),
    () => words.with(pick([...words.keys()]), pick([atom(), pick(OPERATORS), pick(['min', 'max'])])).join(' '),
    () => grown(2),
  ]);
  for (let tries = 0; tries < 10_000; tries += 1) {
    const text = tries < 1000 ? make() : grown(2);
    if (readRule(text, rule).ok && !isSameRule(rule, text)) return text;
  }
  throw new Error(`no change of ${rule.id} was found`);
}

/** The run with one random change that alters it; undefined if a few draws find none. */
export function withChangedRule({ scenario, protocol, trace }: Simulation, pick: Pick) {
  for (let left = protocol.listing ? 8 : 0; left > 0; left -= 1) {
    const rule = pick(rulesOf(protocol));
    const run = runUpTo(
      withRules(scenario, protocol, { [rule.id]: randomText(rule, protocol, pick) }),
      protocol,
      30_000,
    );
    if (run.status === 'finished' && traceHash(run.trace) !== traceHash(trace)) return run;
  }
  return undefined;
}
