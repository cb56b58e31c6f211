/** Finds the next decision of a rule. */

import type { Pieces } from '../core/base/pieces.ts';
import type { EventId } from '../core/model/trace/trace-event.ts';
import { type Decision, decisionsAt } from '../core/sim/engine/decisions.ts';
import type { Simulation } from '../core/sim/engine/simulation.ts';

/** The first use after the step of this event, or else the first of the run. */
export function* nextUse(run: Simulation, rule: string, after: EventId): Pieces<Decision | undefined> {
  const { length } = run.trace;
  for (let count = 1; count <= length; count += 1) {
    const event = (after + count) % length;
    const use = decisionsAt(run, event).find((one) => one.rule.id === rule && one.event === event);
    if (use !== undefined) return use;
    yield;
  }
  return undefined;
}
