/**
 * Describes how a run differs from the published algorithm. Pictures show this, so that the real algorithm is not
 * blamed.
 */

import * as strings from '#strings/claims.ts';
import * as mapStrings from '#strings/map.ts';
import { isSame } from '../core/base/is-same.ts';
import { abridged, joined } from '../core/base/words.ts';
import type { OptionValue } from '../core/model/scenario.ts';
import { rulesOf } from '../core/rules/listing.ts';
import { printRule } from '../core/rules/print-rule.ts';
import { type RuleDefinition, versionOf } from '../core/rules/rule.ts';
import { isSameRule, linesWithRules } from '../core/sim/changes/rule-changes.ts';
import type { Simulation } from '../core/sim/engine/simulation.ts';
import { nameOf } from './names.ts';

type Run = Pick<Simulation, 'protocol' | 'scenario'>;

export interface Departure {
  /** "Rule changed:" or "Rule left out:". */
  readonly label: string;
  readonly text: string;
  readonly source: string;
}

/** The total number of characters for all expressions in `briefDepartures`. */
const BRIEF_LENGTH = 60;

export function departuresOf(run: Run): readonly Departure[] {
  return [
    ...changedRules(run).map((line) => ({ label: strings.changedRule, text: tellLine(line), source: line.source })),
    ...flawsInForce(run).map(({ rule, source }) => ({ label: strings.missingRule, text: rule, source })),
  ];
}

function tellLine({ says, expression, owner, isOriginal }: ChangedRule): string {
  const sentence = says.replace(/[.。]$/, '');
  if (owner === undefined) return tellChange(sentence, expression);
  return isOriginal
    ? strings.keepsRule(owner, sentence)
    : strings.forOneProcess(owner, tellChange(sentence, expression));
}

/**
 * Words `true` and `false` specially, because a bare `true` after a rule's sentence would read as "this rule holds".
 */
function tellChange(says: string, expression: string): string {
  if (expression === 'true') return strings.ruleIsUnchecked(says);
  return expression === 'false' ? strings.ruleNeverApplies(says) : strings.ruleIsNow(says, expression);
}

/** Each label once, with all its texts. */
export function groupedDepartures(run: Run): readonly Omit<Departure, 'source'>[] {
  const all = departuresOf(run);
  return [...new Set(all.map(({ label }) => label))].map((label) => ({
    label,
    text: joined(all.map((one) => one.label === label && one.text)),
  }));
}

/** Names rules by their ids, and flaws by their titles. Empty if there are none. */
export function briefDepartures(run: Run): string {
  const rules = changedRules(run).map(({ name, expression }, _, { length }) =>
    length > 2 ? name : `${name} → ${abridged(expression, BRIEF_LENGTH / length)}`,
  );
  const flaws = flawsInForce(run).map(({ title }) => title);
  return joined([
    rules.length > 0 && strings.hasChangedRules(rules.join('; ')).replace('….', '…'),
    flaws.length > 0 && mapStrings.hasFlaws(flaws.join('; ')),
  ]);
}

/** Describes what changes the rules that apply only with this option value: the user's own rule, or a flaw's title. */
export function departureFrom(run: Run, option: string, value: OptionValue): string | undefined {
  const listing = (run.protocol.listing ?? []).filter(
    ({ needs }) => needs?.option === option && isSame(needs.values, [value]),
  );
  const ids = rulesOf({ listing }).map(({ id }) => id);
  const rule = changedRules(run).find(({ id }) => ids.includes(id));
  if (rule !== undefined) return `${rule.name} → ${abridged(rule.expression, BRIEF_LENGTH)}`;
  const left = ids.filter((id) => run.scenario.rules?.[id] === undefined);
  return flawsInForce(run).find(({ changes = {} }) => left.some((id) => id in changes))?.title;
}

export interface ChangedRule extends RuleDefinition {
  /** The rule's id, with the process if the line is for one. */
  readonly name: string;
  /** The name of that process. */
  readonly owner: string | undefined;
  readonly expression: string;
  /** The line gives one process the original rule, while the others have a changed one. */
  readonly isOriginal: boolean;
}

/** The changed rules. A line that only restores the original rule for all processes, undoing a flaw, is left out. */
export function changedRules(run: Run): readonly ChangedRule[] {
  return linesWithRules(run.scenario, run.protocol).flatMap(({ rule, process, text }) => {
    const isOriginal = isSameRule(rule, text);
    if (isOriginal && process === undefined) return [];
    const owner = process && nameOf(run, process);
    const name = owner === undefined ? rule.id : `${rule.id} (${owner})`;
    return [{ ...rule, name, owner, isOriginal, expression: printRule(versionOf(rule, text).expression) }];
  });
}

export function flawsInForce({ protocol, scenario: { flaws, rules = {} } }: Run) {
  return protocol.flaws.filter(
    ({ id, changes }) => flaws.includes(id) && !(changes && Object.keys(changes).every((rule) => rule in rules)),
  );
}
