/** A scene for a file or a static page: all forms are loaded, and nothing is drawn before all is known. */

import { atOnce } from '../core/base/at-once.ts';
import type { Pieces } from '../core/base/pieces.ts';
import type { Simulation } from '../core/sim/engine/simulation.ts';
import type { World } from '../core/sim/world.ts';
import { formOf } from '../draw/scene/forms.ts';
import { type SceneInput, sceneInputOf } from '../draw/scene/input/scene-input.ts';
import { inRoom } from '../draw/scene/needs/measured-scene.ts';
import type { SpaceNeeds } from '../draw/scene/needs/space-needs.ts';
import type { Moment } from '../story/moments/moment.ts';
import { measureWith } from './measure-scene.ts';
import { shownMoment } from './moment-at.ts';
import { roomOf } from './room.ts';

/** The needs of the run by itself, for a picture whose places need not be the page's. */
export function measureScene(run: Simulation, figure?: string): Pieces<SpaceNeeds> {
  return measureWith(formOf, run, figure);
}

/** The needs with which the page draws the run. */
export function* pageNeeds(run: Simulation, id?: string): Pieces<SpaceNeeds> {
  return inRoom(yield* measureScene(run, id), roomOf(formOf, run, id));
}

/** `moment` is drawn instead of the one that the player would show. */
export function sceneAt(run: Simulation, world: World, figure?: string, moment?: Moment): SceneInput {
  return sceneInputOf(run, world, figure, moment ?? atOnce(shownMoment(run, world.at)));
}
