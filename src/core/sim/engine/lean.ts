/** A run that is measured once and thrown away, as in a sweep. */

import type { Scenario } from '../../model/scenario.ts';
import type { ProtocolDefinition } from '../protocol.ts';
import { begin, type Simulation } from './simulation.ts';
import type { Observers } from './watch.ts';

const NO_OBSERVERS: Observers = { monitors: [], situations: [] };

/**
 * Gives the same events as `begin`, but only one keyframe, so any world before `reached` is replayed from the start.
 * Without `judges`, the run has no verdicts and no matches.
 */
export function beginLean(
  scenario: Scenario,
  protocol: ProtocolDefinition,
  { judges }: { judges: boolean },
): Simulation {
  return begin(scenario, protocol, Number.POSITIVE_INFINITY, judges ? undefined : NO_OBSERVERS);
}
