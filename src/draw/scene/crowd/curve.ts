/** The line chart beside a crowd's ring. Past steps are green and the latest is blue, as in the ring. */

import { range, type ScaleLinear, scaleLinear } from 'd3';
import * as strings from '#strings/scene.ts';
import type { Box, Point } from '../../../core/base/geometry.ts';
import type { Curve } from '../../../core/scene/scene.ts';
import { circle, line, path, pathThrough, type Shape, type TextShape, text } from '../../shapes.ts';
import { FONTS, fitted, textWidth } from '../../text.ts';

/** Margins for the title and axes. The left one comes on top of the widest label. */
const INSET = { top: 52, right: 16, bottom: 46, left: 14 };
/** The minimum distance between tick labels. Longer numbers than `MAX_SHORT_TICK` get twice as much. */
const PITCH = 23;
const MAX_SHORT_TICK = 99;
/** The distances of texts from the edge or axis that they belong to. */
const OFFSET = { title: 12, yTick: 12, xTick: 15, xTitle: 32 };
/** The distances of the latest value from its dot, from the x axis, and from the dots of past values. */
const TOTAL = { beside: 14, above: 19, overAxis: 10, apart: 8 };
/** The place of a past value, from its dot. */
const PAST_VALUE = { x: -2, y: -13 };
const RADIUS = { past: 3.8, latest: 6, halo: 10 };
const AREA = { fill: 'role-leading-soft', opacity: 0.6 } as const;
const PAST_LINE = { stroke: 'role-leading', strokeWidth: 2.6 } as const;
const LATEST_LINE = { stroke: 'accent', strokeWidth: 3.6 } as const;
const AXIS_LINE = { stroke: 'muted', strokeWidth: 1, opacity: 0.5 } as const;
const TOP_LINE = { ...AXIS_LINE, opacity: 0.2 };

interface Axes {
  readonly x: ScaleLinear<number, number>;
  readonly y: ScaleLinear<number, number>;
  readonly steps: number;
  /** The number of steps from one tick to the next. */
  readonly stride: number;
  readonly box: Box;
}

/** `steps` is the highest step in the whole run, which fixes the x axis. */
export function drawCurve(curve: Curve, steps: number, box: Box): readonly Shape[] {
  const axes = axesOf(curve, steps, box);
  const { x, y } = axes;
  const title = text(
    fitted(curve.title, FONTS.name, box.width),
    { x: box.x, y: box.y + OFFSET.title },
    FONTS.name,
    'ink',
  );
  const frame = [title, ...drawYAxis(curve, axes), ...drawXAxis(curve, axes)];
  const points = curve.values.map((value, step) => ({ x: x(step), y: y(value) }));
  const last = points.at(-1);
  if (last === undefined) return frame;
  const total = drawTotal(curve, axes, last);
  const freeUntil = total.box.x > last.x ? Infinity : total.box.x - TOTAL.apart;
  return [
    path(`${pathThrough([{ x: x(0), y: y(0) }, ...points, { x: last.x, y: y(0) }])}z`, AREA),
    ...frame,
    line(points, PAST_LINE),
    line(points.slice(-2), LATEST_LINE),
    ...(axes.stride > 1 ? [] : drawPastDots(curve, points.slice(0, -1), freeUntil)),
    circle(last, RADIUS.halo, { fill: 'accent-soft' }),
    circle(last, RADIUS.latest, { fill: 'accent' }),
    total,
  ];
}

function axesOf({ of }: Curve, steps: number, box: Box): Axes {
  const left = box.x + textWidth(String(of), FONTS.label) + INSET.left;
  const right = box.x + box.width - INSET.right;
  const pitch = steps > MAX_SHORT_TICK ? 2 * PITCH : PITCH;
  return {
    x: scaleLinear([0, steps], [left, right]),
    y: scaleLinear([0, of || 1], [box.y + box.height - INSET.bottom, box.y + INSET.top]).clamp(true),
    stride: Math.ceil((pitch * steps) / Math.max(1, right - left)),
    steps,
    box,
  };
}

function drawYAxis({ of }: Curve, { x, y }: Axes): readonly Shape[] {
  return [0, of].flatMap((value) => {
    const ends = x.range().map((end) => ({ x: end, y: y(value) }));
    const label = text(String(value), { x: x(0) - OFFSET.yTick, y: y(value) }, FONTS.label, 'muted', 'end');
    return [line(ends, value === 0 ? AXIS_LINE : TOP_LINE), label];
  });
}

/** The latest step always has a tick, and the regular ticks next to it give way. */
function drawXAxis({ axis, values }: Curve, { x, y, steps, stride }: Axes): readonly Shape[] {
  const now = values.length - 1;
  const ticks = range(steps + 1).flatMap((step) => {
    const at = { x: x(step), y: y(0) + OFFSET.xTick };
    if (step === now) return text(String(step), at, FONTS.strong, 'accent', 'middle');
    return step % stride === 0 && Math.abs(step - now) >= stride
      ? text(String(step), at, FONTS.label, 'muted', 'middle')
      : [];
  });
  const title = fitted(axis, FONTS.label, x(steps) - x(0));
  return [...ticks, text(title, { x: x(steps / 2), y: y(0) + OFFSET.xTitle }, FONTS.label, 'muted', 'middle')];
}

/** The latest value: beside its dot if it fits there, and else above. */
function drawTotal({ values, of }: Curve, { y, box }: Axes, dot: Point): TextShape {
  const words = strings.countOf(values.at(-1) ?? 0, of);
  const width = textWidth(words, FONTS.name);
  const right = box.x + box.width;
  const beside = { x: dot.x + TOTAL.beside, y: Math.min(dot.y, y(0) - TOTAL.overAxis) };
  const above = { x: Math.min(dot.x - width / 2, right - width), y: dot.y - TOTAL.above };
  return text(words, beside.x + width < right ? beside : above, FONTS.name, 'accent');
}

/** A dot left of `freeUntil` has its value, if that has changed. */
function drawPastDots({ values }: Curve, points: readonly Point[], freeUntil: number): readonly Shape[] {
  return points.flatMap((point, step) => {
    const dot = circle(point, RADIUS.past, { fill: 'role-leading' });
    if (step === 0 || values[step] === values[step - 1] || point.x >= freeUntil) return dot;
    const at = { x: point.x + PAST_VALUE.x, y: point.y + PAST_VALUE.y };
    return [dot, text(String(values[step]), at, FONTS.strong, 'role-leading', 'end')];
  });
}
