/** Reading values off a curve. */
import type { Pair } from '../../../core/scene/xy-chart.ts';

/** Interpolates y at `x`. At a jump, returns the value after it; beyond the ends, the nearest value. */
export function heightAt(points: readonly Pair[], x: number): number {
  const place = points.findLastIndex((point) => point[0] <= x);
  const before = points[place];
  const after = points[place + 1];
  if (before === undefined || after === undefined) return (before ?? after)?.[1] ?? 0;
  return before[1] + ((after[1] - before[1]) * (x - before[0])) / (after[0] - before[0]);
}

/** The part of a curve from one value of x to another, with a point at either end. */
export function between(points: readonly Pair[], from: number, to: number): readonly Pair[] {
  const start = Math.max(from, points[0]?.[0] ?? Infinity);
  if (start > to) return [];
  return [
    [start, heightAt(points, start)],
    ...points.filter(([x]) => x > start && x <= to),
    [to, heightAt(points, to)],
  ];
}

/** Adds a point wherever the curve crosses one of two heights, so that clamping it to them keeps its slopes. */
export function withCrossings(points: readonly Pair[], heights: Pair): readonly Pair[] {
  return points.flatMap((point, index) => {
    const [x, y] = points[index - 1] ?? point;
    const crossings = heights
      .filter((height) => (height - y) * (height - point[1]) < 0)
      .sort((a, b) => Math.abs(a - y) - Math.abs(b - y))
      .map((height): Pair => [x + ((point[0] - x) * (height - y)) / (point[1] - y), height]);
    return [...crossings, point];
  });
}
