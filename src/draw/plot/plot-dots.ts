/** Places and draws the dots of one row. */

import { type Box, clamp, type Point } from '../../core/base/geometry.ts';
import type { Dot } from '../../story/plot/measure-run.ts';
import type { Color } from '../colors.ts';
import { type Paint, path, rounded, type Shape } from '../shapes.ts';
import type { PlotScale } from './plot-scale.ts';

export interface DrawnDot extends Point {
  readonly dot: Dot;
  readonly look: keyof ReturnType<typeof paints>;
}

export interface DotRow {
  readonly dots: readonly Dot[];
  /** Of the metric. */
  readonly index: number;
  readonly scale: PlotScale;
  readonly box: Box;
  /** Where the runs without a value stand. */
  readonly apart: Pick<Box, 'x' | 'width'>;
}

export function dotRadius({ dots: { length }, box }: DotRow): number {
  return clamp(Math.sqrt((box.width * box.height) / (40 * length || 1)), 1.5, 3.4);
}

/** From left to right. The runs in which a condition is true fill their share of the row. */
export function placeDots(row: DotRow): readonly DrawnDot[] {
  const { dots, index, scale, box, apart } = row;
  const size = 2 * dotRadius(row) + 0.6;
  const decided = dots.filter(({ values }) => typeof values[index] === 'boolean');
  const ranks = new Map(
    decided.sort((a, b) => Number(b.values[index]) - Number(a.values[index])).map((dot, rank) => [dot, rank]),
  );
  const counted = dots.filter(({ values }) => values[index] !== null).length;
  let open = 0;
  const drawnDots = dots.map((dot): Omit<DrawnDot, 'y'> => {
    const value = dot.values[index] ?? null;
    const look = dot.isMoot ? 'moot' : typeof value === 'object' ? 'open' : value === false ? 'pale' : 'full';
    if (typeof value === 'object')
      return { dot, look, x: apart.x + size * (1 + (open++ % Math.floor(apart.width / size - 1))) };
    return { dot, look, x: scale.x(typeof value === 'number' ? value : ((ranks.get(dot) ?? 0) + 0.5) / counted) };
  });
  const stacks: (typeof drawnDots)[] = [];
  for (const drawnDot of drawnDots.sort((a, b) => a.x - b.x)) {
    const last = stacks.at(-1);
    if (last?.[0] && drawnDot.x - last[0].x < size - 0.1) last.push(drawnDot);
    else stacks.push([drawnDot]);
  }
  // All stacks of a row are equally dense, so that their heights compare.
  const tallest = Math.max(...stacks.map(({ length }) => length));
  return stacks.flatMap((stack) => {
    const pitch = Math.min(size, (box.height - size - 4) / tallest);
    return stack.map((drawnDot, place) => ({
      ...drawnDot,
      y: box.y + box.height / 2 + Math.ceil(place / 2) * (place % 2 === 0 ? pitch : -pitch),
    }));
  });
}

function paints(color: Color) {
  return {
    full: { fill: color, opacity: 0.7 },
    pale: { fill: 'muted', opacity: 0.25 },
    open: { stroke: 'role-seeking', strokeWidth: 1 },
    moot: { stroke: 'muted', strokeWidth: 1 },
  } satisfies Record<string, Paint>;
}

/** One path for each look, since a plot has thousands of dots. */
export function drawDots(drawnDots: readonly DrawnDot[], radius: number, color: Color): readonly Shape[] {
  const r = rounded(radius);
  const disc = ({ x, y }: Point) =>
    `M${rounded(x - r)} ${rounded(y)}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`;
  return Object.entries(paints(color)).flatMap(([look, paint]) => {
    const data = drawnDots.filter((drawnDot) => drawnDot.look === look).map(disc);
    return data.length === 0 ? [] : path(data.join(''), paint);
  });
}
