/** Notes whether a run uses its changed rules, and where each first decides otherwise than the original. */

import type { EventId } from '../../model/trace/trace-event.ts';
import { originalResult, type RuleChanges, usesIn } from '../../rules/rule.ts';

/** For each `rule` line that was used: the first event of the step in which it first departs, or `NEVER` so far. */
export type FirstDepartures = Readonly<Record<string, EventId>>;

export const NEVER = Number.POSITIVE_INFINITY;

/** Does `act`, a step whose events begin at `first`. A rule that has departed is not watched any more. */
export function departuresAfter(
  act: () => void,
  rules: RuleChanges,
  before: FirstDepartures,
  first: EventId,
): FirstDepartures {
  const only = Object.keys(rules).filter((id) => (before[id] ?? NEVER) === NEVER);
  const uses = usesIn(act, { only });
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
