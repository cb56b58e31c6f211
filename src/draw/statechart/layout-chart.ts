/** Chooses a statechart's layout by its shape. */
import type { Statechart } from '../../core/sim/statechart/statechart.ts';
import { aroundEllipse, inColumns } from './branching-places.ts';
import { type ChartLayout, layersOf } from './chart-layout.ts';
import { curvedLayout } from './curved-layout.ts';
import { rowLayout } from './row-layout.ts';

/** A longer row of states would not fit in a figure. */
const LONGEST_ROW = 5;
/** More states would be too close together on an ellipse. */
const MAX_AROUND = 7;

/** Whether the chart has too many states to label every arrow. */
export function isCrowded(chart: Statechart): boolean {
  return chart.states.length > MAX_AROUND;
}

export function layoutChart(chart: Statechart, size: { readonly width: number; readonly height: number }): ChartLayout {
  const layers = layersOf(chart);
  const order = layers.flat();
  const single = layers.every((layer) => layer.length === 1);
  if (single && order.length <= LONGEST_ROW) return rowLayout(chart, order, size);
  return curvedLayout(chart, isCrowded(chart) ? inColumns(layers) : aroundEllipse(order), size);
}
