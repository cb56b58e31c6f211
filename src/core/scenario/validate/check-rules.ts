/** The rules that a scenario changes. */

import { unknownWord } from '../../base/sentences.ts';
import type { Scenario } from '../../model/scenario.ts';
import { rulesOf } from '../../rules/listing.ts';
import { printRule } from '../../rules/print-rule.ts';
import { readRule } from '../../rules/read-rule.ts';
import { type RuleChanges, versionOf } from '../../rules/rule.ts';
import { linesWithRules } from '../../sim/changes/rule-changes.ts';
import { lineKey, readLineKey } from '../../sim/changes/rule-lines.ts';
import type { ProtocolDefinition } from '../../sim/protocol.ts';
import type { ProblemList } from '../problems.ts';
import type { Cast } from './cast.ts';

/** Returns the valid changes. */
export function readChanges(
  json: Readonly<Record<string, unknown>>,
  protocol: ProtocolDefinition,
  { processes, clients }: Cast,
  problems: ProblemList,
): RuleChanges {
  const everyone = [...processes, ...clients];
  const changes: Record<string, string> = {};
  for (const [key, text] of Object.entries(json)) {
    const { id, process } = readLineKey(key);
    const problem =
      process !== undefined && !everyone.includes(process)
        ? unknownWord(process, 'not a process of this run', everyone)
        : everyone.includes(key)
          ? `the id of a rule must follow: rule ${key} ID "…", or in JSON "${key}.ID"`
          : problemOf(id, text, protocol);
    if (problem === undefined) changes[key] = String(text);
    else problems.add(`rules.${key}`, problem);
  }
  return changes;
}

/**
 * Warns about `rule` lines that were dropped because they change nothing: the user may have meant something else. An
 * exact copy of the original rule gets no warning.
 */
export function warnOfDropped(
  changes: RuleChanges,
  { rules = {} }: Scenario,
  protocol: ProtocolDefinition,
  { warn }: ProblemList,
): void {
  for (const { rule, process, text } of warn ? linesWithRules({ rules: changes }, protocol) : []) {
    const key = lineKey(rule.id, process);
    if (text === rule.is || Object.hasOwn(rules, key)) continue;
    warn?.({
      path: `rules.${key}`,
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
