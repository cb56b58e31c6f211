/** One chart in its box: heading, axes, elements, labels and note. */

import { type Box, overlaps } from '../../../core/base/geometry.ts';
import type { Pair, XyChart } from '../../../core/scene/xy-chart.ts';
import { type Hues, huesOf } from '../../colors.ts';
import { line, type Shape, type TextShape, text } from '../../shapes.ts';
import { balanced, type Font, fitted, textWidth } from '../../text.ts';
import { vertical } from '../../track.ts';
import { type Canvas, drawElement } from './elements.ts';
import { type Label, placeLabels } from './labels.ts';
import type { ChartMessage } from './message-targets.ts';
import { linear, ticksOf } from './scale.ts';
import { inUsualLanes, type SharedLanes } from './shared-lanes.ts';

export interface Panel {
  readonly chart: XyChart;
  readonly box: Box;
  readonly xRange: Pair;
  readonly yRange: Pair;
  /** Room beside the chart for the y axis and for the labels of curves, px. */
  readonly left: number;
  readonly right: number;
  /** False: the chart below it has the same axis. */
  readonly hasXAxis: boolean;
  /** The length of its longest note, in ems. */
  readonly noteLength: number;
  readonly shared?: SharedLanes | undefined;
}

export interface Fonts {
  readonly label: Font;
  readonly axis: Font;
}

export interface DrawnPanel extends Canvas {
  readonly ground: readonly Shape[];
  readonly labels: readonly Shape[];
  readonly messages: readonly ChartMessage[];
  readonly laneHeight: number;
}

/** `say` replaces ids with names. */
export function drawPanel(
  panel: Panel,
  fonts: Fonts,
  say: (words: string) => string,
  hues: Hues = huesOf([]),
): DrawnPanel {
  const { chart, box, xRange, yRange, left, right, hasXAxis, noteLength, shared } = panel;
  const { label: font, axis } = fonts;
  const noteWidths = (noteLength * axis.size) / Math.max(1, box.width);
  // Each line break wastes up to a word.
  const noteRows = Math.min(3, Math.ceil(noteWidths * (noteWidths > 1 ? 1.2 : 1.04)));
  const noteTop = box.y + box.height - noteRows * 1.3 * axis.size;
  const top = box.y + (chart.y?.title ? 1.9 : 0.4) * font.size;
  const bottom = Math.max(top + 1, noteTop - ((hasXAxis ? 1.7 : 0.5) + (noteRows > 0 ? 0.5 : 0)) * axis.size);
  const area = { x: box.x + left, y: top, width: Math.max(1, box.width - left - right), height: bottom - top };
  const x = linear(xRange, [area.x, area.x + area.width]);
  const lanes: Pair = [inUsualLanes(yRange[0], shared), inUsualLanes(yRange[1], shared)];
  const y = linear(lanes, [bottom, top]);
  const laneHeight = chart.lanes ? area.height / Math.max(1, lanes[0] - lanes[1]) : Infinity;
  const barHeight = Math.min(1.6 * font.size, 0.7 * laneHeight * (shared?.share ?? 1));
  const canvas: Canvas = {
    area,
    xRange,
    yRange,
    font,
    barHeight,
    place: (values) => ({ x: x(values[0]), y: y(inUsualLanes(values[1], shared)) }),
  };
  const axes = drawAxes(panel, canvas, axis);
  const elements = drawElements(chart, canvas, { ...area, x: area.x + 3, width: area.width + right - 3 }, say, hues);
  const heading = fitted(say(chart.y?.title ?? ''), font, box.width);
  const note = balanced(say(chart.note ?? ''), axis, box.width).slice(0, noteRows);
  return {
    ...canvas,
    laneHeight,
    messages: elements.messages,
    ground: [...axes.filter(({ kind }) => kind !== 'text'), ...elements.shapes],
    labels: [
      text(heading, { x: box.x, y: box.y + 0.7 * font.size }, font, 'ink'),
      ...axes.filter(({ kind }) => kind === 'text'),
      ...elements.labels,
      ...note.map((row, index) => text(row, { x: box.x, y: noteTop + (index + 0.5) * 1.3 * axis.size }, axis, 'ink')),
    ],
  };
}

function drawElements({ marks }: XyChart, canvas: Canvas, bounds: Box, say: (words: string) => string, hues: Hues) {
  const inside: TextShape[] = [];
  const drawn = marks.map((element) => {
    const words = element.label ? say(element.label).trim() : '';
    const hue = hues.of(element.color ?? 'neutral');
    const one = drawElement({ ...element, label: words }, hue, canvas);
    const { anchors, side = 'above', gap = 8, inside: own } = one;
    if (own && !inside.some(({ box }) => overlaps(box, own.box))) inside.push(own);
    const label: Label = { words, hue, anchors, gap, side: element.side ?? side, isStrong: element.strong === true };
    return { ...one, label, send: element.send };
  });
  const obstacles = {
    bounds,
    lines: drawn.flatMap(({ lines = [] }) => lines),
    solids: drawn.flatMap(({ solids = [] }) => solids),
    texts: inside.map(({ box }) => box),
  };
  const labels = drawn.map(({ label }) => label).filter(({ words }) => words !== '');
  const placed = placeLabels(labels, obstacles, canvas.font);
  return {
    shapes: drawn.flatMap(({ shapes }) => shapes),
    labels: [...inside, ...placed.flatMap(({ shapes }) => shapes)],
    messages: drawn.flatMap(({ send, label, lines: [points = []] = [] }): ChartMessage[] =>
      send === undefined || points.length < 2
        ? []
        : [{ send, points, label: placed.find((one) => one.label === label)?.box }],
    ),
  };
}

function drawAxes(
  { chart, box, xRange, yRange, hasXAxis }: Panel,
  { area, place }: Canvas,
  font: Font,
): readonly Shape[] {
  const bottom = area.y + area.height;
  const across = (y: number) => [area.x, area.x + area.width].map((x) => ({ x, y }));
  const levels =
    chart.lanes?.map((_, value) => ({ value, text: '' })) ??
    ticksOf(yRange, area.height / (2.6 * font.size), chart.y?.unit);
  const shapes = levels.flatMap((tick) => {
    const { y } = place([0, tick.value]);
    return [
      line(across(y), { stroke: 'line', strokeWidth: 1 }),
      text(tick.text, { x: area.x - 7, y }, font, 'muted', 'end'),
    ];
  });
  shapes.push(line(across(bottom), { stroke: 'muted', strokeWidth: 1.2 }));
  if (!hasXAxis) return shapes;
  const y = bottom + 1.15 * font.size;
  const title = text(fitted(chart.x.title ?? '', font, area.width), { x: box.x + box.width, y }, font, 'ink', 'end');
  let free = box.x;
  for (const tick of ticksOf(
    xRange,
    area.width / ((area.width > 30 * font.size ? 5 : 3.8) * font.size),
    chart.x.unit,
  )) {
    const { x } = place([tick.value, 0]);
    const half = textWidth(tick.text, font) / 2;
    if (x - half < free || x + half + 8 > title.box.x) continue;
    free = x + half + 6;
    shapes.push(
      line(vertical(x, bottom, bottom + 4), { stroke: 'muted' }),
      text(tick.text, { x, y }, font, 'muted', 'middle'),
    );
  }
  return [...shapes, title];
}
