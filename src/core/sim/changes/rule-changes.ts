/** The rules that a scenario changes, by its `rule` lines and by its flaws. */

import { keptIn, memoize } from '../../base/memoize.ts';
import type { ProcessId, Scenario } from '../../model/scenario.ts';
import { rulesOf } from '../../rules/listing.ts';
import { type RuleChanges, type RuleDefinition, versionOf } from '../../rules/rule.ts';
import type { ProtocolSyntax } from '../protocol/syntax.ts';
import { lineKey, linesFor, type RuleLine, ruleLines } from './rule-lines.ts';

type Changing = Pick<Scenario, 'flaws' | 'rules'>;
type Changeable = Partial<Pick<ProtocolSyntax, 'flaws' | 'listing'>>;

const merged = memoize((_: Changing) => new Map<RuleChanges, RuleChanges>());

/** The rule changes that apply to `process`, or to all processes if it is omitted. A `rule` line overrides a flaw. */
export function changesIn(scenario: Changing, protocol: Changeable, process?: ProcessId): RuleChanges {
  const { flaws } = scenario;
  const lines = linesFor(scenario, process);
  if (flaws.length === 0) return lines;
  const ofFlaws = protocol.flaws?.flatMap(({ id, changes }) => (changes && flaws.includes(id) ? [changes] : [])) ?? [];
  return ofFlaws.length === 0 ? lines : keptIn(merged(scenario), lines, () => Object.assign({}, ...ofFlaws, lines));
}

/**
 * Replaces the scenario's `rule` lines with `lines`, which must be valid. They are ordered by rule, then by process. A
 * line is dropped if it changes nothing, or names a process that the scenario does not have.
 */
export function withRules({ rules: _, ...scenario }: Scenario, protocol: Changeable, lines: RuleChanges): Scenario {
  const ofFlaws = changesIn(scenario, protocol);
  const owners = [undefined, ...scenario.processes, ...scenario.clients];
  const kept = rulesOf(protocol).flatMap((rule) =>
    owners.flatMap((process) => {
      const key = lineKey(rule.id, process);
      const text = lines[key];
      const otherwise = (process && lines[rule.id]) ?? ofFlaws[rule.id];
      return text === undefined || isSameRule(rule, text, otherwise) ? [] : [[key, text]];
    }),
  );
  return kept.length === 0 ? scenario : { ...scenario, rules: Object.fromEntries(kept) };
}

/** Whether two valid rule texts parse to the same expression. */
export function isSameRule(rule: RuleDefinition, text: string, other = rule.is): boolean {
  return JSON.stringify(versionOf(rule, text).expression) === JSON.stringify(versionOf(rule, other).expression);
}

/** Whether the scenario runs the algorithm as published: no flaw and no changed rule. */
export function isUnchanged({ flaws, rules }: Changing): boolean {
  return flaws.length === 0 && rules === undefined;
}

export function unchanged({ rules: _, ...scenario }: Scenario): Scenario {
  return { ...scenario, flaws: [] };
}

/** Resets every rule that has a `rule` line to its original text. Flaws in other rules stay. */
export function withOriginalRules(scenario: Scenario, protocol: Changeable): Scenario {
  const lines = linesWithRules(scenario, protocol).map(({ rule, process }) => [lineKey(rule.id, process), rule.is]);
  return withRules(scenario, protocol, Object.fromEntries(lines));
}

/** The scenario's `rule` lines, each with the rule that it changes. */
export function linesWithRules(
  scenario: Pick<Scenario, 'rules'>,
  protocol: Changeable,
): readonly (RuleLine & { readonly rule: RuleDefinition })[] {
  const lines = ruleLines(scenario);
  return rulesOf(protocol).flatMap((rule) => lines.flatMap((line) => (line.id === rule.id ? { ...line, rule } : [])));
}

/** The texts that the page offers for a rule: leaving it out, and its usual mistakes. */
export function offeredTexts(rule: RuleDefinition, protocol: Changeable): readonly string[] {
  return [...new Set([rule.leftOut ?? [], mistakesOf(rule, protocol).map(({ text }) => text)].flat())];
}

/** The common mistakes in a rule: those that the rule lists, and the flaws that change only this rule. */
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
