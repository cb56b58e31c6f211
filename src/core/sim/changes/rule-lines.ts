/** A scenario's `rule` lines. A line's key is the rule's id, or `S2.id` if it holds for the process S2 alone. */

import { keptIn, memoize } from '../../base/memoize.ts';
import type { ProcessId, Scenario } from '../../model/scenario.ts';
import type { RuleChanges } from '../../rules/rule.ts';

export const NO_CHANGES: RuleChanges = {};

export interface RuleLine {
  readonly id: string;
  /** undefined: the line holds for all processes that have no line of their own. */
  readonly process: ProcessId | undefined;
  readonly text: string;
}

type WithRules = Pick<Scenario, 'rules'>;

export function lineKey(id: string, process: ProcessId | undefined): string {
  return process === undefined ? id : `${process}.${id}`;
}

export function readLineKey(key: string): Omit<RuleLine, 'text'> {
  const dot = key.indexOf('.');
  return { id: key.slice(dot + 1), process: dot < 0 ? undefined : key.slice(0, dot) };
}

export function ruleLines({ rules = NO_CHANGES }: WithRules): readonly RuleLine[] {
  return Object.entries(rules).map(([key, text]) => ({ ...readLineKey(key), text }));
}

/** The ids of the rules that have a line, for all processes or for one. */
export function changedRuleIds({ rules = NO_CHANGES }: WithRules): readonly string[] {
  return [...new Set(Object.keys(rules).map((key) => readLineKey(key).id))];
}

/** Whether any line is for this process alone. */
export function hasOwnRules(scenario: WithRules, process: ProcessId): boolean {
  return ruleLines(scenario).some((line) => line.process === process);
}

const byProcess = memoize((_: RuleChanges) => new Map<ProcessId | undefined, RuleChanges>());

/** The lines that hold for a process, by rule id. Without `process`, those that hold for all. */
export function linesFor({ rules }: WithRules, process?: ProcessId): RuleChanges {
  if (rules === undefined) return NO_CHANGES;
  return keptIn(byProcess(rules), process, () => {
    // Processes without lines of their own share one object, so a rule can compare by identity and skip a lookup.
    const common = process === undefined ? undefined : linesFor({ rules });
    const own = ruleLines({ rules }).filter((line) => line.process === process);
    if (common !== undefined && own.length === 0) return common;
    return { ...common, ...Object.fromEntries(own.map(({ id, text }) => [id, text])) };
  });
}
