/** Ranges and ticks of axes. */

import { clamp } from '../../../core/base/geometry.ts';
import type { Axis, Pair, XyChart, XyElement } from '../../../core/scene/xy-chart.ts';
import type { Largest } from '../needs/space-needs.ts';

type Dimension = 'x' | 'y';

/** The number in a name is the chart's index. */
export interface ChartMeasures {
  /** The width of the text after a process's name on its tile, in ems. */
  readonly [role: `roleWidth ${string}`]: number;
  /** The width of a chart's note, and of the widest label at its right, in ems. */
  readonly [text: `${'noteWidth' | 'rightLabelWidth'} ${number}`]: number;
  /** How far the elements reach from the start of an axis, in the axis's unit. */
  readonly [extent: `extent ${number} ${Dimension} ${'below' | 'above'}`]: number;
}

export type ChartMeasure = readonly [name: keyof ChartMeasures, value: number];

/** Padding at an automatic axis bound, as a fraction of the elements' extent. */
const HEADROOM = { x: 0.04, y: 0.16 };

function valuesOf(element: XyElement, dimension: Dimension): readonly number[] {
  if ('point' in element) return [element.point[dimension === 'x' ? 0 : 1]];
  if ('rule' in element) return element.rule === dimension ? [element.at] : [];
  if ('span' in element) return dimension === 'x' ? element.span : [];
  if ('bar' in element) return dimension === 'x' ? element.bar : [element.y];
  const points =
    'curve' in element
      ? element.curve
      : 'dots' in element
        ? element.dots
        : 'area' in element
          ? element.area
          : element.arrow;
  return points.map(([x, y]) => (dimension === 'x' ? x : y));
}

/** How far the elements reach below and above the start of each open axis. */
export function extentsOf(chart: XyChart, index: number): readonly ChartMeasure[] {
  return (['x', 'y'] as const).flatMap((dimension) => {
    const { from, to } = chart[dimension] ?? {};
    if (from !== undefined && to !== undefined) return [];
    const values = chart.marks.flatMap((element) => valuesOf(element, dimension)).map((value) => value - (from ?? 0));
    return [
      [`extent ${index} ${dimension} below`, values.reduce((most, value) => Math.max(most, -value), 0)],
      [`extent ${index} ${dimension} above`, values.reduce((most, value) => Math.max(most, value), 0)],
    ] as const;
  });
}

export function rangeOf(chart: XyChart, index: number, dimension: Dimension, largest: Largest<ChartMeasures>): Pair {
  const { from, to } = chart[dimension] ?? {};
  if (dimension === 'y' && chart.lanes) return [to ?? chart.lanes.length - 0.5, from ?? -0.5];
  const reach = (side: 'below' | 'above') =>
    largest(`extent ${index} ${dimension} ${side}`) * (1 + HEADROOM[dimension]);
  const low = from ?? -reach('below');
  const high = to ?? (from ?? 0) + reach('above');
  return [low, high > low ? high : low + 1];
}

/** A linear scale that clamps its input. */
export function linear([low, high]: Pair, [start, end]: Pair): (value: number) => number {
  return (value) => start + clamp((value - low) / (high - low) || 0, 0, 1) * (end - start);
}

export interface Tick {
  readonly value: number;
  readonly text: string;
}

/** At most `most` steps of 1, 2 or 5 times a power of ten. */
export function ticksOf([low, high]: Pair, most: number, unit: Axis['unit']): readonly Tick[] {
  if (unit === 'none') return [];
  const [digits, exponent] = Math.max(unit === 'count' ? 1 : 0, (high - low) / Math.max(2.5, most))
    .toExponential()
    .split('e');
  const step = Number(`${[1, 2, 5].find((factor) => factor >= Number(digits)) ?? 10}e${exponent}`);
  const first = Math.ceil(low / step);
  const isTime = unit === 'time' || unit === 'duration';
  const divisor = !isTime ? 1 : Math.max(-low, high) >= 1e6 && step >= 1e5 ? 1e6 : 1000;
  const suffix = isTime ? (divisor === 1000 ? ' ms' : ' s') : unit === 'percent' ? ' %' : '';
  const count = Math.min(Math.floor(high / step) - first + 1, most + 3);
  return Array.from({ length: count }, (_, index) => {
    const value = (first + index) * step;
    return { value, text: `${Number((value / divisor).toPrecision(12))}${suffix}`.replace('-', '−') };
  });
}
