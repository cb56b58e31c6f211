/** The picture of one of a big idea's two runs: its scene, or its checked history. */
import type { Size } from '../core/base/geometry.ts';
import type { Pieces } from '../core/base/pieces.ts';
import { checkHistory } from '../core/check/check-history.ts';
import type { Simulation } from '../core/sim/engine/simulation.ts';
import type { Drawing } from '../draw/drawing.ts';
import { shortHistory } from '../draw/history/short-history.ts';
import type { IdeaRun } from '../teach/idea/idea.ts';
import { figureDrawer } from './illustrator.ts';

export function* ideaPicture({ history, show, at }: IdeaRun, simulation: Simulation, size: Size): Pieces<Drawing> {
  if (history === undefined) return (yield* figureDrawer(simulation, 'scene', size, {}))({ at, only: show });
  const operations = yield* simulation.trace.readOperations();
  return shortHistory(simulation, operations, checkHistory(operations, { model: history }));
}
