/** A budget in words, for the page and the command. */

import * as strings from '#strings/explore.ts';
import type { Attempt, BudgetReport } from './growing.ts';

export function budgetOf({ limits: { timeouts, crashes, duplicates, losses } }: BudgetReport): readonly string[] {
  return [
    strings.atMostTimeouts(timeouts),
    strings.atMostCrashes(crashes),
    ...(duplicates > 0 ? [strings.atMostDuplicates(duplicates)] : []),
    ...(losses > 0 ? [strings.atMostLosses(losses)] : []),
  ];
}

/** Why no larger budget is complete. */
export function shortageOf(ranOutOf: Attempt['ranOutOf']): string | undefined {
  return ranOutOf && { time: strings.timeRanOut, memory: strings.tooManyStates }[ranOutOf];
}
