/** Notes whether a run uses its changed rules, and where each first decides otherwise than the original. */

import { memoize } from '../../base/memoize.ts';
import type { EventId } from '../../model/trace/trace-event.ts';
import { originalResult, type RuleChanges, type RuleUse, usesIn } from '../../rules/rule.ts';
import { ruleLines } from './rule-lines.ts';

/** For each rule whose `rule` line was used: the first event of the step in which it first departs, or `NEVER` so far. */
export type FirstDepartures = Readonly<Record<string, EventId>>;

export const NEVER = Number.POSITIVE_INFINITY;

const linesOf = memoize((rules: RuleChanges) => ruleLines({ rules }));

/** Does `act`, a step whose events begin at `first`. A rule that has departed is not watched any more. */
export function departuresAfter(
  act: () => void,
  rules: RuleChanges,
  before: FirstDepartures,
  first: EventId,
): FirstDepartures {
  const lines = linesOf(rules).filter(({ id }) => (before[id] ?? NEVER) === NEVER);
  const isOfLine = ({ rule, change }: RuleUse) => lines.some(({ id, text }) => id === rule.id && text === change);
  const uses = usesIn(act, { only: lines.map(({ id }) => id) }).filter(isOfLine);
  if (uses.length === 0) return before;
  const after = { ...before };
  for (const use of uses)
    after[use.rule.id] = Math.min(after[use.rule.id] ?? NEVER, originalResult(use) === undefined ? NEVER : first);
  return after;
}

/** If not, the run is that of the original rules. */
export function hasDeparted({ departures }: { readonly departures: FirstDepartures }): boolean {
  return Object.values(departures).some((event) => event !== NEVER);
}
