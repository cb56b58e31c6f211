/** The rules that a scenario changes, by its `rule` lines and by its flaws. */

import type { Scenario } from '../../model/scenario.ts';
import { rulesOf } from '../../rules/listing.ts';
import { type RuleChanges, type RuleDefinition, versionOf } from '../../rules/rule.ts';
import type { ProtocolSyntax } from '../protocol/syntax.ts';

type Changing = Pick<Scenario, 'flaws' | 'rules'>;
type Changeable = Partial<Pick<ProtocolSyntax, 'flaws' | 'listing'>>;

export const NO_CHANGES: RuleChanges = {};

const merged = new WeakMap<Changing, RuleChanges>();

/** The changes that the machines get. A `rule` line wins over a flaw. */
export function changesIn(scenario: Changing, protocol: Changeable): RuleChanges {
  const { flaws, rules = NO_CHANGES } = scenario;
  if (flaws.length === 0) return rules;
  const ofFlaws = protocol.flaws?.flatMap(({ id, changes }) => (changes && flaws.includes(id) ? [changes] : [])) ?? [];
  if (ofFlaws.length === 0) return rules;
  // All processes of a run get the same object, which a rule recognizes without a lookup.
  const changes = merged.get(scenario) ?? Object.assign({}, ...ofFlaws, rules);
  merged.set(scenario, changes);
  return changes;
}

/** With these valid `rule` lines in place of its own, in the listing's order. A line that changes nothing is dropped. */
export function withRules({ rules: _, ...scenario }: Scenario, protocol: Changeable, lines: RuleChanges): Scenario {
  const otherwise = changesIn(scenario, protocol);
  const kept = rulesOf(protocol).flatMap((rule) => {
    const text = lines[rule.id];
    return text === undefined || isSameRule(rule, text, otherwise[rule.id]) ? [] : [[rule.id, text]];
  });
  return kept.length === 0 ? scenario : { ...scenario, rules: Object.fromEntries(kept) };
}

/** Whether two valid texts differ only in spelling. */
export function isSameRule(rule: RuleDefinition, text: string, other = rule.is): boolean {
  return JSON.stringify(versionOf(rule, text).expression) === JSON.stringify(versionOf(rule, other).expression);
}

/** Whether it runs the algorithm as published: no flaw and no changed rule. */
export function isUnchanged({ flaws, rules }: Changing): boolean {
  return flaws.length === 0 && rules === undefined;
}

export function unchanged({ rules: _, ...scenario }: Scenario): Scenario {
  return { ...scenario, flaws: [] };
}

/** With the original text for each rule that has a line. Flaws in other rules stay. */
export function withOriginalRules(scenario: Scenario, protocol: Changeable): Scenario {
  const changed = rulesOf(protocol).filter(({ id }) => scenario.rules?.[id] !== undefined);
  return withRules(scenario, protocol, Object.fromEntries(changed.map(({ id, is }) => [id, is])));
}

/** The texts that the page offers for a rule: leaving it out, and its usual mistakes. */
export function offeredTexts(rule: RuleDefinition, protocol: Changeable): readonly string[] {
  return [...new Set([rule.leftOut ?? [], mistakesOf(rule, protocol).map(({ text }) => text)].flat())];
}

/** The usual mistakes in a rule: its own, and the flaws that change only this rule. */
export function mistakesOf(
  rule: RuleDefinition,
  { flaws = [] }: Changeable,
): readonly { title: string; text: string }[] {
  const ofFlaws = flaws.flatMap(({ title, changes = {} }) => {
    const text = changes[rule.id];
    return text !== undefined && Object.keys(changes).length === 1 ? [{ title, text }] : [];
  });
  return [...Object.entries(rule.mistakes ?? {}).map(([title, text]) => ({ title, text })), ...ofFlaws];
}
