/** Types and helpers shared by the statechart layouts. */

import * as strings from '#strings/statechart.ts';
import { lengthOf, type Point, type Size } from '../../core/base/geometry.ts';
import type { Statechart } from '../../core/sim/statechart/statechart.ts';
import { rounded } from '../shapes.ts';
import { columnWidth } from '../text.ts';
import { type Arrow, arrowsOf, handledBy, wrap } from './edges.ts';

export interface StateBox {
  readonly id: string;
  readonly name: string;
  readonly initial: boolean;
  readonly final: boolean;
  /** The centre. */
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  /** Text lines below the name, listing the events handled without a state change. */
  readonly handled: readonly string[];
}

export interface PlacedArrow {
  readonly arrow: Arrow;
  /** SVG path of the shaft, and of the head. */
  readonly path: string;
  readonly head: string;
  readonly lines: readonly string[];
  /** The centre of the label's first line. */
  readonly label: Point;
}

export interface ChartLayout {
  readonly width: number;
  readonly height: number;
  readonly boxes: readonly StateBox[];
  readonly arrows: readonly PlacedArrow[];
}

export const LINE = 13.5;
export const FONT = 10.5;
export const CHARACTER = columnWidth(FONT);
export const HANDLED_LINE = 12;
/** The minimum scale on the page. A chart that still does not fit scrolls. */
export const MIN_SCALE = 0.86;
const CROWDED_ABOVE = { states: 7, arrows: 12 };

/** In a crowded chart, only the arrows just taken or leaving the current state are labelled. */
export function isCrowded(chart: Statechart): boolean {
  return chart.states.length > CROWDED_ABOVE.states || arrowsOf(chart).length > CROWDED_ABOVE.arrows;
}

export function labelSize(lines: readonly string[]): Size {
  return { width: Math.max(0, ...lines.map((line) => line.length)) * CHARACTER, height: lines.length * LINE };
}

/** Layers by distance from the initial state; states that cannot be reached come last. */
export function layersOf(chart: Statechart): readonly (readonly string[])[] {
  const start = chart.states.filter(({ initial }) => initial).map(({ id }) => id);
  const layers: string[][] = [start.length > 0 ? start : chart.states.slice(0, 1).map(({ id }) => id)];
  const seen = new Set(layers[0]);
  for (let index = 0; (layers[index]?.length ?? 0) > 0; index += 1) {
    const next = new Set<string>();
    for (const { from, to } of chart.transitions)
      if (to !== undefined && layers[index]?.includes(from) && !seen.has(to)) next.add(to);
    for (const id of next) seen.add(id);
    if (next.size > 0) layers.push([...next]);
  }
  const rest = chart.states.filter(({ id }) => !seen.has(id)).map(({ id }) => id);
  return rest.length > 0 ? [...layers, rest] : layers;
}

/** Sizes the state boxes. `brief` shows only their names. */
export function boxesFor(
  chart: Statechart,
  width: number,
  brief: boolean,
): ReadonlyMap<string, Omit<StateBox, 'x' | 'y'>> {
  return new Map(
    chart.states.map(({ id, name, initial, final }) => {
      const handled = brief ? [] : handledBy(chart, id);
      const lines =
        handled.length === 0
          ? []
          : wrap([strings.handles(handled.join(', '))], Math.floor((width - 14) / (HANDLED_LINE * 0.47)));
      return [id, { id, name, initial, final, width, height: 38 + lines.length * HANDLED_LINE, handled: lines }];
    }),
  );
}

/** A closed arrow head at x, y that points along dx, dy. */
export function headAt(x: number, y: number, dx: number, dy: number): string {
  const length = lengthOf(dx, dy) || 1;
  const ux = dx / length;
  const uy = dy / length;
  const bx = x - ux * 9;
  const by = y - uy * 9;
  return `M${rounded(x)},${rounded(y)}L${rounded(bx - uy * 3.8)},${rounded(by + ux * 3.8)}L${rounded(bx + uy * 3.8)},${rounded(by - ux * 3.8)}Z`;
}
