/** Draws each kind of chart element, and reports the space that it occupies and the anchors for its label. */
import { type Box, between, boxAt, centreOf, clamp, distance, type Point } from '../../../core/base/geometry.ts';
import type {
  Area,
  Arrow,
  Bar,
  Curve,
  Dots,
  Pair,
  Rule,
  Shade,
  Side,
  XyElement,
} from '../../../core/scene/xy-chart.ts';
import { type Hue, soft } from '../../colors.ts';
import { line, path, pathThrough, rect, type Shape, type TextShape, text } from '../../shapes.ts';
import { type Font, textWidth } from '../../text.ts';
import { drawArrow, headRoom } from '../elements/arrow.ts';
import { between as partOfCurve, withCrossings } from './curves.ts';
import { outline } from './thinned.ts';

export interface Canvas {
  readonly area: Box;
  readonly xRange: Pair;
  readonly yRange: Pair;
  readonly font: Font;
  readonly barHeight: number;
  place(values: Pair): Point;
}

export interface DrawnElement {
  readonly shapes: readonly Shape[];
  readonly lines?: readonly (readonly Point[])[];
  readonly solids?: readonly Box[];
  /** The label, if it fits inside the element. */
  readonly inside?: TextShape;
  readonly anchors: readonly Point[];
  readonly side?: Side;
  readonly gap?: number;
}

const NOTHING: DrawnElement = { shapes: [], anchors: [] };
const DASH = '7 7';

export function drawElement(element: XyElement, hue: Hue, canvas: Canvas): DrawnElement {
  if ('point' in element) return { shapes: [], anchors: [canvas.place(element.point)], gap: 0 };
  if ('curve' in element) return curve(element, hue, canvas);
  if ('dots' in element) return dots(element, hue, canvas);
  if ('bar' in element) return bar(element, hue, canvas);
  if ('arrow' in element) return arrow(element, hue, canvas);
  if ('rule' in element) return rule(element, hue, canvas);
  return 'span' in element ? shade(element, hue, canvas) : polygon(element, hue, canvas);
}

function strokeOf({ strong, dashed }: XyElement, { font }: Canvas) {
  return { strokeWidth: Math.round(font.size * (strong ? 2.7 : 1.7)) / 10, dash: dashed ? DASH : undefined };
}

function isOutside([from, to]: Pair, { xRange }: Canvas): boolean {
  return to < xRange[0] || from > xRange[1];
}

function isOffScale([, y]: Pair, { yRange: [bottom, top] }: Canvas): boolean {
  return (y - bottom) * (y - top) > 0;
}

/** Arrowheads that point out of the chart, for values beyond its y axis. */
function offScaleHeads(values: readonly Pair[], hue: Hue, { area, font, place }: Canvas): readonly Shape[] {
  const half = Math.round(0.35 * font.size);
  const heads = values.map(place).map(({ x, y }) => {
    const tip = { x, y: y + (y > centreOf(area).y ? 1.6 : -1.6) * half };
    return `${pathThrough([{ x: x - half, y }, tip, { x: x + half, y }])}z`;
  });
  return heads.length === 0 ? [] : [path(heads.join(''), { fill: hue })];
}

function curve(element: Curve, hue: Hue, canvas: Canvas): DrawnElement {
  const { xRange, yRange, place } = canvas;
  const isWhole = element.curve.every(([x]) => x >= xRange[0] && x <= xRange[1]);
  const inView = isWhole
    ? element.curve
    : partOfCurve(element.curve, xRange[0], Math.min(xRange[1], element.curve.at(-1)?.[0] ?? 0));
  const values = withCrossings(
    outline(
      inView,
      (value) => place(value).x,
      ([, y]) => y,
    ),
    yRange,
  );
  const points = values.map(place);
  const first = points[0];
  const last = points.at(-1);
  if (first === undefined || last === undefined) return NOTHING;
  // The line ends where it leaves the chart. Along the edge it would show a wrong value.
  const pieces: Point[][] = [[]];
  const exits: Pair[] = [];
  for (const [index, value] of values.entries()) {
    if (!isOffScale(value, canvas)) pieces.at(-1)?.push(place(value));
    else if (index === 0 || pieces.at(-1)?.length) {
      exits.push(values[index - 1] ?? value);
      pieces.push([]);
    }
  }
  const lines = pieces.filter(({ length }) => length > 1);
  const floor = [last, first].map(({ x }) => ({ x, y: place([0, 0]).y }));
  return {
    shapes: [
      ...(element.filled ? [line([...points, ...floor], { fill: hue, opacity: 0.14 })] : []),
      path(lines.map(pathThrough).join(''), { stroke: hue, ...strokeOf(element, canvas) }),
      ...offScaleHeads(exits, hue, canvas),
    ],
    lines,
    anchors: (element.side === 'right' ? [1] : [1, 0.85, 0.7, 0.5, 0.3]).flatMap(
      (share) => points[Math.floor(share * (points.length - 1))] ?? [],
    ),
    side: 'right',
  };
}

function dots(element: Dots, hue: Hue, canvas: Canvas): DrawnElement {
  const all = element.dots.filter(([x]) => !isOutside([x, x], canvas));
  const cellOf = ({ x, y }: Point) => `${x >> 2} ${y >> 2}`;
  const values = [...new Map(all.map((value) => [cellOf(canvas.place(value)), value])).values()];
  const points = values.map(canvas.place);
  const radius = Math.round(canvas.font.size * (element.strong ? 0.42 : element.crosses ? 0.34 : 0.27));
  const side = 2 * radius;
  const sign = element.crosses
    ? `m${-radius} ${-radius}l${side} ${side}m0 ${-side}l${-side} ${side}`
    : `m${-radius} 0a${radius} ${radius} 0 1 0 ${side} 0a${radius} ${radius} 0 1 0 ${-side} 0`;
  const lines = element.stems ? points.map((point) => [point, { x: point.x, y: canvas.place([0, 0]).y }]) : [];
  const signs = values
    .map((value) => (isOffScale(value, canvas) ? '' : pathThrough([canvas.place(value)]) + sign))
    .join('');
  const paint = element.crosses || element.dashed ? { stroke: hue, strokeWidth: radius / 2 } : { fill: hue };
  return {
    shapes: [
      path(lines.map(pathThrough).join(''), {
        stroke: hue,
        strokeWidth: radius / 2,
        opacity: element.strong ? 1 : 0.5,
      }),
      path(signs, paint),
      ...offScaleHeads(
        values.filter((value) => isOffScale(value, canvas)),
        hue,
        canvas,
      ),
    ],
    lines,
    solids: points.map((point) => boxAt(point, { width: side, height: side })),
    anchors: [1, 0.75, 0.5, 0.25]
      .slice(0, points.length)
      .flatMap((share) => points[Math.floor(share * (points.length - 1))] ?? []),
    gap: radius + 5,
  };
}

function bar(element: Bar, hue: Hue, canvas: Canvas): DrawnElement {
  if (isOutside(element.bar, canvas) || isOffScale([0, element.y], canvas)) return NOTHING;
  const { place, font, barHeight: height } = canvas;
  const { label = '', strong, dashed } = element;
  const start = place([element.bar[0], element.y]);
  const end = place([element.bar[1], element.y]);
  const box = { x: start.x, y: start.y - height / 2, width: Math.max(4, end.x - start.x), height };
  const fill = dashed ? 'surface' : strong ? hue : soft(hue);
  const drawn = {
    shapes: [rect(box, Math.min(4, height / 4), { fill, stroke: hue, dash: dashed ? '4 4' : undefined })],
    solids: [box],
  };
  if (label !== '' && textWidth(label, font) + 6 < box.width && font.size <= height)
    return {
      ...drawn,
      anchors: [],
      inside: text(label, centreOf(box), font, fill === hue ? 'surface' : hue, 'middle'),
    };
  const { x } = centreOf(box);
  // Without a side, a bar has its label only inside.
  return { ...drawn, anchors: element.side ? [{ x, y: box.y }, { x, y: box.y + height }, end, start] : [], gap: 5 };
}

function arrow(element: Arrow, hue: Hue, canvas: Canvas): DrawnElement {
  if (element.arrow.some(([x]) => isOutside([x, x], canvas))) return NOTHING;
  if (element.arrow.some((end) => isOffScale(end, canvas)))
    return curve({ ...element, curve: element.arrow.toSorted((a, b) => a[0] - b[0]) }, hue, canvas);
  const from = canvas.place(element.arrow[0]);
  const to = canvas.place(element.arrow[1]);
  const stroke = strokeOf(element, canvas);
  const middle = between(from, to, 0.5);
  const parts = element.both
    ? [
        [middle, from],
        [middle, to],
      ]
    : [[from, to]];
  const hasHeads = distance(from, to) > parts.length * headRoom(stroke.strokeWidth);
  return {
    shapes: hasHeads
      ? parts.flatMap((part) => drawArrow(part, hue, stroke))
      : [line([from, to], { stroke: hue, ...stroke })],
    lines: [[from, to]],
    anchors: [0.5, 0.3, 0.7, ...(element.both ? [0, 1] : [])].map((share) => between(from, to, share)),
    gap: 10,
  };
}

function rule(element: Rule, hue: Hue, canvas: Canvas): DrawnElement {
  const { area, place } = canvas;
  const isVertical = element.rule === 'x';
  if (isVertical ? isOutside([element.at, element.at], canvas) : isOffScale([0, element.at], canvas)) return NOTHING;
  const { x, y } = place([element.at, element.at]);
  const from = isVertical ? { x, y: area.y } : { x: area.x, y };
  const to = isVertical ? { x, y: area.y + area.height } : { x: area.x + area.width, y };
  const shares = !isVertical && element.side === 'right' ? [1, 0.8, 0.5, 0.1] : [0.04, 0.2, 0.4, 0.6, 0.8, 0.96];
  return {
    shapes: [line([from, to], { stroke: hue, strokeWidth: element.strong ? 3 : 1.8, dash: DASH })],
    lines: [[from, to]],
    anchors: shares.map((share) => between(from, to, share)),
    side: isVertical ? 'right' : 'above',
    gap: 5,
  };
}

function shade({ span, strong }: Shade, hue: Hue, canvas: Canvas): DrawnElement {
  if (isOutside(span, canvas)) return NOTHING;
  const { area, place } = canvas;
  const { x } = place([span[0], 0]);
  const width = clamp(place([span[1], 0]).x - x, 2, area.width);
  return {
    shapes: [
      rect({ ...area, x, width }, 0, { fill: hue, opacity: width < 6 ? 0.22 : 0.1 }),
      rect({ ...area, x, width: strong ? 2.5 : 1 }, 0, { fill: hue, opacity: strong ? 1 : 0.35 }),
    ],
    lines: [[area.y, area.y + area.height].map((y) => ({ x, y }))],
    anchors: [0, 0.1, 0.3, 0.6, 0.85].map((share) => ({ x: x + width / 2, y: area.y + share * area.height })),
    side: 'below',
    gap: 3,
  };
}

function polygon({ area }: Area, hue: Hue, { place }: Canvas): DrawnElement {
  const points = area.map(place);
  const half = points.slice(0, Math.ceil(points.length / 2));
  // The label stands at the longest edge of the first half of the outline.
  const [edge] = half
    .map((to, index) => ({ from: half[index - 1] ?? to, to }))
    .sort((a, b) => Math.abs(a.to.x - a.from.x) - Math.abs(b.to.x - b.from.x))
    .slice(-1);
  if (edge === undefined) return NOTHING;
  return {
    shapes: [line(points, { fill: hue, opacity: 0.15 })],
    anchors: [0.6, 0.8, 0.4].map((share) => between(edge.from, edge.to, share)),
  };
}
