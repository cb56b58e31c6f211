/** The rules that a scenario changes. */

import { unknownWord } from '../base/sentences.ts';
import { rulesOf } from '../rules/listing.ts';
import { readRule } from '../rules/read-rule.ts';
import type { RuleChanges } from '../rules/rule.ts';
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
  return changes;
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
