/** The line chart beside a crowd's ring. Past steps are green and the latest is blue, as in the ring. */
import * as strings from '#strings/scene.ts';
import { type Box, clamp, type Point } from '../../../core/base/geometry.ts';
import type { Curve } from '../../../core/sim/protocol/scene.ts';
import { circle, line, path, pathThrough, type Shape, text } from '../../shapes.ts';
import { FONTS, fitted, textWidth } from '../../text.ts';

/** Margins for the title and axes. */
const INSET = { top: 52, right: 16, bottom: 46 };
/** The minimum distance between tick labels. */
const PITCH = 23;

/** `steps` is the highest step in the whole run, which fixes the x axis. */
export function drawCurve({ title, axis, values, of }: Curve, steps: number, box: Box): readonly Shape[] {
  const left = box.x + textWidth(String(of), FONTS.label) + 14;
  const right = box.x + box.width - INSET.right;
  const bottom = box.y + box.height - INSET.bottom;
  const yOf = (value: number) => bottom - clamp(value / (of || 1), 0, 1) * (bottom - box.y - INSET.top);
  const xOf = (step: number) => left + (step / steps) * (right - left);
  const points = values.map((value, step): Point => ({ x: xOf(step), y: yOf(value) }));
  const now = values.length - 1;
  const stride = Math.ceil(((steps > 99 ? 2 : 1) * PITCH * steps) / Math.max(1, right - left));
  const ticks = Array.from({ length: steps + 1 }, (_, step) => step).filter(
    (step) => step === now || (step % stride === 0 && Math.abs(step - now) >= stride),
  );
  const axes = [
    text(fitted(title, FONTS.name, box.width), { x: box.x, y: box.y + 12 }, FONTS.name, 'ink'),
    ...[0, of].flatMap((value) => [
      line(
        [left, right].map((x) => ({ x, y: yOf(value) })),
        { stroke: 'muted', strokeWidth: 1, opacity: value === 0 ? 0.5 : 0.2 },
      ),
      text(String(value), { x: left - 12, y: yOf(value) }, FONTS.label, 'muted', 'end'),
    ]),
    ...ticks.map((step) =>
      text(
        String(step),
        { x: xOf(step), y: bottom + 15 },
        step === now ? FONTS.strong : FONTS.label,
        step === now ? 'accent' : 'muted',
        'middle',
      ),
    ),
    text(
      fitted(axis, FONTS.label, right - left),
      { x: (left + right) / 2, y: bottom + 32 },
      FONTS.label,
      'muted',
      'middle',
    ),
  ];
  const last = points.at(-1);
  if (last === undefined) return axes;
  const total = strings.countOf(values[now] ?? 0, of);
  const width = textWidth(total, FONTS.name);
  const isBeside = last.x + 14 + width < box.x + box.width;
  const totalAt = isBeside
    ? { x: last.x + 14, y: Math.min(last.y, bottom - 10) }
    : { x: Math.min(last.x - width / 2, box.x + box.width - width), y: last.y - 19 };
  const past = (stride > 1 ? [] : points.slice(0, -1)).flatMap((point, step) => {
    const isNumbered = step > 0 && values[step] !== values[step - 1] && (isBeside || point.x + 8 < totalAt.x);
    const number = text(String(values[step]), { x: point.x - 2, y: point.y - 13 }, FONTS.strong, 'role-leading', 'end');
    return [circle(point, 3.8, { fill: 'role-leading' }), ...(isNumbered ? [number] : [])];
  });
  return [
    path(`${pathThrough([{ x: left, y: bottom }, ...points, { x: last.x, y: bottom }])}z`, {
      fill: 'role-leading-soft',
      opacity: 0.6,
    }),
    ...axes,
    line(points, { stroke: 'role-leading', strokeWidth: 2.6 }),
    line(points.slice(-2), { stroke: 'accent', strokeWidth: 3.6 }),
    ...past,
    circle(last, 10, { fill: 'accent-soft' }),
    circle(last, 6, { fill: 'accent' }),
    text(total, totalAt, FONTS.name, 'accent'),
  ];
}
