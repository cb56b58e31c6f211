/** The rules that a scenario changes. */

import { own } from '../base/own.ts';
import { unknownWord } from '../base/sentences.ts';
import { ambiguityIn } from '../language/ambiguity.ts';
import { partsWithin } from '../language/expression.ts';
import { rulesOf } from '../rules/listing.ts';
import { readRule } from '../rules/read-rule.ts';
import { type RuleChanges, type RuleDefinition, versionOf } from '../rules/rule.ts';
import type { ProtocolDefinition } from '../sim/protocol.ts';
import type { ProblemList } from './problems.ts';

/** Returns the valid changes. */
export function readChanges(
  json: Readonly<Record<string, unknown>>,
  protocol: ProtocolDefinition,
  problems: ProblemList,
): RuleChanges {
  const changes: Record<string, string> = {};
  for (const [id, text] of Object.entries(json)) {
    const problem = problemOf(id, text, protocol);
    if (problem === undefined) changes[id] = String(text);
    else problems.add(`rules.${id}`, problem);
  }
  for (const rule of problems.warn ? rulesOf(protocol) : []) {
    const text = own(changes, rule.id);
    const message = text && ruleWarning(text, rule, protocol);
    if (message) problems.warn?.({ path: `rules.${rule.id}`, message });
  }
  return changes;
}

/** A warning about a valid text that has a second reading. The lab's own texts mean what they say. */
export function ruleWarning(text: string, rule: RuleDefinition, protocol: ProtocolDefinition): string | undefined {
  const ofFlaws = protocol.flaws.map(({ changes }) => changes?.[rule.id]);
  if ([rule.is, rule.leftOut, ...Object.values(rule.mistakes ?? {}), ...ofFlaws].includes(text)) return undefined;
  const parts = partsWithin(versionOf(rule, text).expression);
  const isQuotedNone = parts.some(
    (part) => part.kind === 'constant' && part.type === 'text' && /^(?:none|null|nil|)$/i.test(String(part.value)),
  );
  return isQuotedNone ? 'a text in quotes is a word; an empty value is none, without quotes' : ambiguityIn(text, parts);
}

function problemOf(id: string, text: unknown, protocol: ProtocolDefinition): string | undefined {
  const rules = rulesOf(protocol);
  const rule = rules.find((one) => one.id === id);
  if (rules.length === 0) return `${protocol.id} has no rules that can be changed`;
  if (rule === undefined)
    return unknownWord(
      id,
      `not a rule of ${protocol.id}`,
      rules.map((one) => one.id),
    );
  if (typeof text !== 'string') return `a rule is a text, such as "${rule.is}"`;
  const read = readRule(text, rule);
  return read.ok ? undefined : read.error;
}
