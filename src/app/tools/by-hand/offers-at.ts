/** The moves that the page offers, in its list and on the scene alike. */
import { type Offer, offersIn } from '../../../core/hand/offers.ts';
import { holdAt } from '../../../core/hand/play.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import type { World } from '../../../core/sim/world.ts';
import { offersWithin } from '../../../teach/puzzle/position.ts';
import { gameOf } from './game.ts';

/** In an unsolved puzzle, only the moves that the puzzle allows. */
export function offersAt(simulation: Simulation, world: World): readonly Offer[] {
  if (!world.isHeld) return [];
  const { scenario } = simulation;
  const offers = offersIn(simulation, world);
  const game = holdAt(scenario, world.at)?.at === 0 ? gameOf(scenario) : undefined;
  const position = game?.ok && game.value.setting === 'same' ? game.value.positionAt(world.at) : undefined;
  return position?.ok && position.value.status === 'open' ? offersWithin(position.value, offers) : offers;
}
