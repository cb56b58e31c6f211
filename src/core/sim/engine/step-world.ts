/** The world in the middle of an instant, which `worldAt` passes over. */

import type { Scenario } from '../../model/scenario.ts';
import type { EventId } from '../../model/trace/trace-event.ts';
import type { World } from '../world.ts';
import { replayBefore, type Simulation } from './simulation.ts';
import type { SimulationState } from './simulation-state.ts';
import { step } from './step.ts';
import { describeWorld } from './world-view.ts';

/** The last result. It holds for the events from `event` to the end of `state`. */
const replays = new WeakMap<Scenario, { state: SimulationState; event: EventId; world: World }>();

/** The world right after the step that recorded this event. Asking in the order of events is cheapest. */
export function worldAfterStep(run: Simulation, event: EventId): World {
  const last = replays.get(run.scenario);
  if (last !== undefined && last.event <= event && event < last.state.events) return last.world;
  const state = replayBefore(run, event, last?.state);
  while (state.events <= event) step(state);
  const world = describeWorld(state, run.trace, run.trace.at(event), state.events);
  replays.set(run.scenario, { state, event, world });
  return world;
}
