/** All forms in which a scene can be drawn, and the steps of drawing a scene of any form. */

import type { Size } from '../../core/base/geometry.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import type { Scene } from '../../core/sim/protocol/scene.ts';
import { onBase, surveyBase } from './base-run.ts';
import { CROWD } from './crowd/crowd.ts';
import { type FormName, formNameOf } from './form-name.ts';
import { LOGS } from './logs/form.ts';
import { CARDS } from './marks/cards.ts';
import { momentRoom } from './moment-room.ts';
import { PHASES } from './phases/form.ts';
import type { Form, Picture } from './picture.ts';
import { NO_PLACES, type Places } from './places.ts';
import { PLOT } from './plot/form.ts';
import type { Room } from './room.ts';
import { grownRoom } from './room-for.ts';
import { ROUTING } from './routing/form.ts';
import type { Still } from './still.ts';
import { surveyWith } from './survey.ts';
import { TREE } from './tree/form.ts';
import { annotated } from './with-marks.ts';

const FORMS: Readonly<Record<FormName, Form>> = {
  plot: PLOT,
  crowd: CROWD,
  phases: PHASES,
  logs: LOGS,
  routing: ROUTING,
  tree: TREE,
  cards: CARDS,
};

export function formOf(scene: Scene): Form {
  return FORMS[formNameOf(scene)];
}

export function survey(simulation: Simulation, figure?: string): Pieces<Room> {
  return surveyWith(formOf, simulation, figure);
}

/** The room with which the page draws the run. */
export function* pageRoom(simulation: Simulation, figure?: string): Pieces<Room> {
  return onBase(yield* survey(simulation, figure), yield* surveyBase(formOf, simulation, figure));
}

export function withRoomFor(room: Room, still: Still): Room {
  return grownRoom(formOf, room, still);
}

export function arrangeScene(room: Room, size: Size, places: Places = NO_PLACES): (still: Still) => Picture {
  return annotated(formOf(room.scene)).arrange(room, size, places);
}

export function fittedRoom(room: Room, still: Still): Room {
  return momentRoom(formOf, room, still);
}
