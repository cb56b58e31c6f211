/** The figures that show many runs at once, and so are the same at every moment: fault maps and the plot. */

import type { Size } from '../core/base/geometry.ts';
import type { Pieces } from '../core/base/pieces.ts';
import type { TrueTime } from '../core/model/scenario.ts';
import type { Simulation } from '../core/sim/engine/handle.ts';
import type { Drawing } from '../draw/drawing.ts';
import { drawMap, mapSentence } from '../draw/map/draw-map.ts';
import { drawPlot } from '../draw/plot/draw-plot.ts';
import type { SentencePart } from '../draw/sentence-at.ts';
import { loaded } from '../protocols/loading.ts';
import { publishedFor } from '../protocols/ready-plots.ts';
import { faultMap } from '../story/map/fault-map.ts';
import { mapFaultOf, PLOT_FIGURE } from '../story/map/map-figure.ts';
import { computePlot, planPlot } from '../story/plot/plot.ts';
import type { Plot } from '../story/plot/plot-data.ts';
import { tellPlot } from '../story/plot/tell-plot.ts';

export interface Overview {
  readonly sentence: readonly SentencePart[];
  draw(size: Size): Drawing;
}

/** undefined: the figure shows one run. `at` selects the chapter of a long run's map. */
export function* overviewOf(run: Simulation, figure: string | undefined, at?: TrueTime): Pieces<Overview | undefined> {
  if (figure === PLOT_FIGURE) {
    const plan = yield* planPlot(run, loaded);
    if (!plan.ok)
      return { sentence: [{ text: plan.error, color: undefined }], draw: (size) => ({ ...size, layers: [] }) };
    return plotOverview({ ...(yield* computePlot(plan.value)), published: publishedFor(run) });
  }
  const fault = mapFaultOf(figure);
  const map = fault && (yield* faultMap(run, fault, at));
  return map && { sentence: mapSentence(run, map), draw: (size) => drawMap(run, map, size) };
}

export function plotOverview(plot: Plot): Overview {
  return { sentence: [{ text: tellPlot(plot), color: undefined }], draw: (size) => drawPlot(plot, size) };
}
