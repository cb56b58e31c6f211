/** The initial role of each process in a run. */

import type { Scenario } from '../../../core/model/scenario.ts';
import { type Simulation, worldAt } from '../../../core/sim/engine/simulation.ts';
import { descriptionOf } from '../../../story/description.ts';
import type { FirstRoles } from './lane-spans.ts';

const known = new WeakMap<Scenario, FirstRoles>();

/** Indexed by lane. Cached per scenario, so the array keeps its identity while the run is computed. */
export function firstRolesOf(simulation: Simulation): FirstRoles {
  const { scenario, protocol } = simulation;
  const before = known.get(scenario);
  if (before !== undefined) return before;
  const roles = worldAt(simulation, 0).processes.map(({ client, snapshot }) =>
    client ? undefined : descriptionOf(protocol, snapshot).role,
  );
  known.set(scenario, roles);
  return roles;
}
