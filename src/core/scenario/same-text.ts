/** Compares two scenarios as their texts would be compared. */

import { isSame } from '../base/is-same.ts';
import type { Scenario } from '../model/scenario.ts';
import { isWrittenAlike } from '../sim/as-written.ts';

/** Like `isWrittenAlike`, but marks, the plot and labels count. */
export function hasSameText(one: Scenario, other: Scenario): boolean {
  return (
    isWrittenAlike(one, other) && (['marks', 'plot', 'labels'] as const).every((key) => isSame(one[key], other[key]))
  );
}
