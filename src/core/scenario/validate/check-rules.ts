/** The rules that a scenario changes. */

import { own } from '../../base/own.ts';
import { unknownWord } from '../../base/sentences.ts';
import type { Scenario } from '../../model/scenario.ts';
import { rulesOf } from '../../rules/listing.ts';
import { printRule } from '../../rules/print-rule.ts';
import { readRule } from '../../rules/read-rule.ts';
import { type RuleChanges, versionOf } from '../../rules/rule.ts';
import type { ProtocolDefinition } from '../../sim/protocol.ts';
import type { ProblemList } from '../problems.ts';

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
  return changes;
}

/** A line that changes nothing is dropped. Unless it is a plain copy, its writer may have meant something else. */
export function warnOfDropped(
  changes: RuleChanges,
  { rules = {} }: Scenario,
  protocol: ProtocolDefinition,
  { warn }: ProblemList,
): void {
  for (const rule of warn ? rulesOf(protocol) : []) {
    const text = own(changes, rule.id) ?? rule.is;
    if (text === rule.is || Object.hasOwn(rules, rule.id)) continue;
    warn?.({
      path: `rules.${rule.id}`,
      message: `this is read as "${printRule(versionOf(rule, text).expression)}", which changes nothing`,
    });
  }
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
