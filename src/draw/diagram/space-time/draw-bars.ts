/** Draws a diagram's bars, with the points at which they take effect or with those that contradict each other. */

import { boundsOf, boxAt, type Point, padded } from '../../../core/base/geometry.ts';
import { soft } from '../../colors.ts';
import { line, rect, type Shape } from '../../shapes.ts';
import { hueOf } from './content.ts';
import type { Layout } from './layout.ts';
import { spreadPoints } from './spread-points.ts';

const RADIUS = 6;
const NO_SIZE = { width: 0, height: 0 };
/** How far a point's tick reaches to each side of its lane. */
const TICK = 9;

/** The verdict waits until all `count` dots are there. */
export function drawBars(layout: Layout, count: number): readonly Shape[] {
  const { dots, content, turned } = layout;
  const order = count === dots.length ? content.order : undefined;
  const bars = dots.slice(0, count).flatMap((dot, index) => {
    const [hue, end] = [hueOf(dot), dots[dot.barTo ?? -1]];
    if (end === undefined) return [];
    const paint = order?.conflict.includes(index)
      ? ({ fill: soft(hue ?? 'fault'), stroke: 'fault', strokeWidth: 2.4 } as const)
      : ({ fill: soft(hue ?? 'epoch-0'), stroke: hue ?? 'ink', strokeWidth: 1 } as const);
    return rect(padded(boundsOf([boxAt(dot, NO_SIZE), boxAt(end, NO_SIZE)]), RADIUS), 2, paint);
  });
  const ticks = (order ? pointsOf(layout) : []).map(({ x, y }) =>
    line([turned({ x, y: y - TICK }), turned({ x, y: y + TICK })], { stroke: 'role-leading', strokeWidth: 3.5 }),
  );
  return [...bars, ...ticks];
}

/** With time along x. */
function pointsOf({ dots, content, unturned }: Layout): readonly Point[] {
  const bars = (content.order?.points ?? []).flatMap((index) => {
    const [start, end] = [dots[index], dots[dots[index]?.barTo ?? -1]];
    return start && end ? { from: unturned(start).x, to: unturned(end).x, y: unturned(start).y } : [];
  });
  return spreadPoints(bars).map((x, index) => ({ x, y: bars[index]?.y ?? 0 }));
}
