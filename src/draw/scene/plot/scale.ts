/** Ranges and ticks of axes. */

import { clamp } from '../../../core/base/geometry.ts';
import type { Axis, Pair, Plot, PlotMark } from '../../../core/sim/protocol/scene-plot.ts';
import type { Largest } from '../room.ts';

type Dimension = 'x' | 'y';

/** The number in a name is the plot's index. */
export interface PlotMeasures {
  /** The width of the text after a process's name on its tile, in ems. */
  readonly [role: `roleWidth ${string}`]: number;
  /** The width of a plot's note, and of the widest label at its right, in ems. */
  readonly [text: `${'noteWidth' | 'rightLabelWidth'} ${number}`]: number;
  /** How far the marks reach from the start of an axis, in the axis's unit. */
  readonly [extent: `extent ${number} ${Dimension} ${'below' | 'above'}`]: number;
}

export type PlotMeasure = readonly [name: keyof PlotMeasures, value: number];

/** Padding at an automatic axis bound, as a fraction of the marks' extent. */
const HEADROOM = { x: 0.04, y: 0.16 };

function valuesOf(mark: PlotMark, dimension: Dimension): readonly number[] {
  if ('point' in mark) return [mark.point[dimension === 'x' ? 0 : 1]];
  if ('rule' in mark) return mark.rule === dimension ? [mark.at] : [];
  if ('span' in mark) return dimension === 'x' ? mark.span : [];
  if ('bar' in mark) return dimension === 'x' ? mark.bar : [mark.y];
  const points = 'curve' in mark ? mark.curve : 'dots' in mark ? mark.dots : 'area' in mark ? mark.area : mark.arrow;
  return points.map(([x, y]) => (dimension === 'x' ? x : y));
}

/** How far the marks reach below and above the start of each open axis. */
export function extentsOf(plot: Plot, index: number): readonly PlotMeasure[] {
  return (['x', 'y'] as const).flatMap((dimension) => {
    const { from, to } = plot[dimension] ?? {};
    if (from !== undefined && to !== undefined) return [];
    const values = plot.marks.flatMap((mark) => valuesOf(mark, dimension)).map((value) => value - (from ?? 0));
    return [
      [`extent ${index} ${dimension} below`, values.reduce((most, value) => Math.max(most, -value), 0)],
      [`extent ${index} ${dimension} above`, values.reduce((most, value) => Math.max(most, value), 0)],
    ] as const;
  });
}

export function rangeOf(plot: Plot, index: number, dimension: Dimension, largest: Largest<PlotMeasures>): Pair {
  const { from, to } = plot[dimension] ?? {};
  if (dimension === 'y' && plot.lanes) return [to ?? plot.lanes.length - 0.5, from ?? -0.5];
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
