/** The shapes of a space-time diagram, whole or built up to a time. */

import { pairs } from 'd3';
import * as strings from '#strings/diagram.ts';
import { type Box, boundsOf, type Point, padded } from '../../../core/base/geometry.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import type { Color } from '../../colors.ts';
import { type Drawing, layer } from '../../drawing.ts';
import { drawArrow, drawCross } from '../../scene/elements/arrow.ts';
import { circle, line, rect, type Shape } from '../../shapes.ts';
import { passesThrough, type Segment, trackThrough, upTo } from '../../track.ts';
import { arrowHue, DASHED, hueOf } from './content.ts';
import { drawBars } from './draw-bars.ts';
import { drawCrossings, drawCuts } from './draw-cuts.ts';
import type { Layout } from './layout.ts';
import { drawRemark } from './rows/remarks.ts';

const DOT_RADIUS = 3.5;
const NAMES_MARGIN = 5;
const LANE = { stroke: 'muted', strokeWidth: 1.1 } as const;
const ARROW_WIDTH = 1.5;
const POINTER_WIDTH = 2;
const FENCE = { stroke: 'fault', strokeWidth: 1.5, dash: DASHED } as const;
const DASHES = { underWay: '1 4', outage: '2 6' };
/** How much is drawn of a message that ends later. */
const UNDER_WAY = 0.6;

export function drawLayout(layout: Layout, until: TrueTime = Infinity): Drawing {
  const { bounds, content, lanes, title } = layout;
  const dots = layout.dots.filter(({ at }) => at <= until);
  const arrows = layout.arrows.filter(({ from }) => from < dots.length);
  const [remarks, fences] = [
    layout.remarks.filter(({ from }) => from <= until),
    layout.fences.filter(({ from }) => from <= until),
  ];
  const pointers = layout.pointers.filter(({ from, to }) => Math.max(from, to) < dots.length);
  const labelled = [...dots, ...arrows, ...fences, ...pointers, ...layout.cuts.filter(({ at }) => at <= until)];
  const overlaid = overlaidLines(layout);
  const lines = [...lanes.map(({ ends }) => ends), ...layout.arrows.map(({ points }) => points), ...overlaid];
  const backings = (parts: typeof labelled, crossing: typeof overlaid) =>
    parts.flatMap(({ label }) =>
      label && crossing.some((one) => passesThrough(one, label.box)) ? rect(label.box, 0, { fill: 'surface' }) : [],
    );
  const shapes = [
    ...drawCrossings(layout, until),
    ...lanes.flatMap(({ ends }, lane) => drawLane(layout, lane, ends, until)),
    ...drawBars(layout, dots.length),
    ...fences.map(({ box }) => line(outlineOf(box), FENCE)),
    ...arrows.flatMap((arrow) => drawMessage(arrow, arrowHue(content, arrow) ?? 'ink', until)),
    ...pointers.flatMap(({ points }) => drawArrow(points, 'accent', { strokeWidth: POINTER_WIDTH })),
    ...drawCuts(layout, until),
    ...remarks.flatMap((remark) => drawRemark(remark, layout.isUpright)),
    ...dots.map(drawDot),
    ...backings(dots, overlaid),
    ...backings(labelled.slice(dots.length), lines),
    ...[...lanes, ...labelled].flatMap(({ label }) => label?.draw(label.box) ?? []),
    ...(title?.draw(title.box) ?? []),
  ];
  return {
    isEditable: true,
    width: Math.ceil(bounds.width),
    height: Math.ceil(bounds.height),
    layers: [layer(shapes, { x: -bounds.x, y: -bounds.y })],
    words: strings.summary(content.lanes.map(({ text }) => text).join(', '), dots.length, arrows.length),
  };
}

/** The lines that the labels have not made room for. */
function overlaidLines({ remarks, fences, pointers, cuts }: Layout): readonly (readonly Point[])[] {
  return [
    ...[...remarks.filter(({ kind }) => kind === 'frame'), ...fences].map(({ box }) => outlineOf(box)),
    ...[...pointers, ...cuts].map(({ points }) => points),
  ];
}

export function outlineOf({ x, y, width, height }: Box): readonly Point[] {
  const [right, bottom] = [x + width, y + height];
  return [
    { x, y },
    { x: right, y },
    { x: right, y: bottom },
    { x, y: bottom },
    { x, y },
  ];
}

/** The top of a diagram in which time runs down, for a view that scrolls. */
export function drawLaneNames({ lanes, bounds, isDown }: Layout): Pick<Drawing, 'height' | 'layers'> | undefined {
  const labels = lanes.flatMap(({ label }) => label ?? []);
  if (!isDown || labels.length === 0) return undefined;
  const { y, height } = padded(boundsOf(labels.map(({ box }) => box)), NAMES_MARGIN);
  return {
    height,
    layers: [
      layer(
        labels.flatMap((label) => label.draw(label.box)),
        { x: -bounds.x, y: -y },
      ),
    ],
  };
}

function drawLane(
  { content, pointAt }: Layout,
  lane: number,
  [start, end]: Segment,
  until: TrueTime,
): readonly Shape[] {
  const changes = content.outages
    .filter((one) => one.lane === lane)
    .flatMap(({ from, to }) => [from, to])
    .filter((at) => at <= Math.min(until, content.span.to));
  return pairs([start, ...changes.map((at) => pointAt(lane, at)), end]).flatMap((ends, index) => {
    const paint = { ...LANE, dash: index % 2 === 1 ? DASHES.outage : undefined };
    return ends[1] === end ? drawArrow(ends, LANE.stroke, paint) : line(ends, paint);
  });
}

function drawDot(dot: Layout['dots'][number]): Shape {
  if (dot.isCrash || dot.style?.includes('cross')) return drawCross(dot, 6);
  return dot.isAsked
    ? circle(dot, 2 * DOT_RADIUS, { fill: 'accent' })
    : circle(dot, DOT_RADIUS, { fill: hueOf(dot) ?? 'ink' });
}

function drawMessage(arrow: Layout['arrows'][number], color: Color, until: TrueTime): readonly Shape[] {
  const { points, ending, endsAt, style } = arrow;
  const underWay = { strokeWidth: ARROW_WIDTH, dash: DASHES.underWay };
  if (endsAt > until) return drawArrow(upTo(trackThrough(points), UNDER_WAY), color, underWay);
  if (ending === 'flying') return drawArrow(points, color, underWay);
  const paint = { strokeWidth: ARROW_WIDTH, dash: style?.includes('dashed') ? DASHED : arrow.dash };
  if (ending === 'arrived') return drawArrow(points, color, paint);
  return [line(points, { ...paint, stroke: color }), ...points.slice(-1).map((end) => drawCross(end, 5))];
}
