/** All forms in which a scene can be drawn, and the steps of drawing a scene of any form. */

import type { Size } from '../../core/base/geometry.ts';
import type { Scene } from '../../core/scene/scene.ts';
import { CROWD } from './crowd/crowd.ts';
import { CARDS } from './elements/cards.ts';
import { type FormName, formNameOf } from './form-name.ts';
import type { SceneInput } from './input/scene-input.ts';
import { NO_PLACES, type Places } from './layout/places.ts';
import { LOGS } from './logs/form.ts';
import { momentNeeds } from './needs/moment-needs.ts';
import { grownNeeds } from './needs/needs-for.ts';
import type { SpaceNeeds } from './needs/space-needs.ts';
import { annotated } from './overlays/with-marks.ts';
import { PHASES } from './phases/form.ts';
import type { Draw, Form } from './picture.ts';
import { ROUTING } from './routing/form.ts';
import { TREE } from './tree/form.ts';
import { XY_CHART } from './xy-chart/form.ts';

const FORMS: Readonly<Record<FormName, Form>> = {
  chart: XY_CHART,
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

export function withNeedsOf(needs: SpaceNeeds, input: SceneInput): SpaceNeeds {
  return grownNeeds(formOf, needs, input);
}

export function arrangeScene(needs: SpaceNeeds, size: Size, places: Places = NO_PLACES): Draw {
  return annotated(formOf(needs.scene)).arrange(needs, size, places);
}

export function fittedNeeds(needs: SpaceNeeds, input: SceneInput): SpaceNeeds {
  return momentNeeds(formOf, needs, input);
}
