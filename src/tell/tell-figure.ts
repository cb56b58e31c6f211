/** The stages in which a scene is measured, so that its first picture waits for little (docs/dev/adr/responsiveness.md). */

import { isSame } from '../core/base/is-same.ts';
import type { Pieces } from '../core/base/pieces.ts';
import type { Scenario } from '../core/model/scenario.ts';
import type { Simulation } from '../core/sim/engine/simulation.ts';
import type { MeasuredScene } from '../draw/scene/needs/measured-scene.ts';
import type { FormOf } from '../draw/scene/picture.ts';
import { cachedNeeds, measureDetail, measureWith } from './measure-scene.ts';
import { measureUnedited, uneditedScenario } from './unedited-run.ts';

export interface FigureWanted {
  /** undefined: the main scene. */
  readonly id: string | undefined;
  readonly formOf: FormOf;
  /** Somebody waits for the first picture, so a long run first gets provisional places. */
  readonly isAwaited?: boolean | undefined;
  /** As it was told before the edit. Its places stay until better ones are known. */
  readonly earlier?: ToldFigure | undefined;
}

export interface ToldFigure extends MeasuredScene {
  /** The scenario that `unedited` was measured for. */
  readonly laidOutFor: Scenario | undefined;
}

/** A shorter unedited run is measured in less time than a glide from provisional places would take. */
const AWAITED_EVENTS = 1500;

export function* tellFigure(run: Simulation, wanted: FigureWanted, deliver: (told: ToldFigure) => void): Pieces {
  const { id, formOf, isAwaited, earlier } = wanted;
  const laidOutFor = uneditedScenario(run, id);
  const isKept = earlier !== undefined && !earlier.unedited?.isProvisional && isSame(earlier.laidOutFor, laidOutFor);
  let unedited = isKept
    ? earlier.unedited
    : yield* measureUnedited(formOf, run, id, isAwaited ? AWAITED_EVENTS : Number.POSITIVE_INFINITY);
  if (unedited?.isProvisional) {
    deliver({ ...(earlier ?? { laidOutFor, unedited }), own: undefined });
    unedited = yield* measureUnedited(formOf, run, id);
  }
  const known = cachedNeeds(formOf, run, id);
  deliver({ laidOutFor, unedited, own: known });
  if (known) return;
  deliver({ laidOutFor, unedited, own: yield* (unedited ? measureDetail : measureWith)(formOf, run, id) });
}
