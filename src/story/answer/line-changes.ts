/** The lines in which two scenarios differ. They name an edit that no press has named. */

import type { Scenario } from '../../core/model/scenario.ts';
import { printSettings } from '../../core/scenario/text/print.ts';
import type { Simulation } from '../../core/sim/engine/handle.ts';
import { without } from '../../core/sim/staging/lines.ts';

/** `- ` begins a line that only `before` has, and `+ ` one that only the run has. Titles, labels and marks change no run. */
export function lineChanges({ scenario, protocol }: Simulation, before: Scenario): readonly string[] {
  const linesOf = (one: Scenario) =>
    printSettings(
      { ...without(without(without(one, 'origin'), 'plot'), 'labels'), title: '', notes: '', names: {}, marks: [] },
      protocol,
    ).split('\n');
  const added = linesOf(scenario);
  const removed = linesOf(before).filter((line) => {
    const index = added.indexOf(line);
    if (index >= 0) added.splice(index, 1);
    return index < 0;
  });
  return [...removed.map((line) => `- ${line}`), ...added.map((line) => `+ ${line}`)];
}
