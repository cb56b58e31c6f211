/** Chooses a statechart's layout by its shape. */
import type { Size } from '../../core/base/geometry.ts';
import type { Statechart } from '../../core/sim/statechart/statechart.ts';
import { branchingLayout } from './branching-layout.ts';
import { type ChartLayout, layersOf } from './chart-layout.ts';
import { rowLayout } from './row-layout.ts';

/** A longer row of states would not fit in a figure. */
const LONGEST_ROW = 5;

/** dagre would bend a row, and need more room for its labels. */
export function layoutChart(chart: Statechart, size: Size): ChartLayout {
  const isRow = chart.states.length <= LONGEST_ROW && layersOf(chart).every((layer) => layer.length <= 1);
  return isRow ? rowLayout(chart, size) : branchingLayout(chart, size);
}
