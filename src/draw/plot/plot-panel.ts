/** One measure of a plot: its axis, and for each variant the dots and the typical value. */

import * as strings from '#strings/plot.ts';
import { present } from '../../core/base/assert.ts';
import type { Box, Point } from '../../core/base/geometry.ts';
import type { Metric } from '../../story/plot/metric.ts';
import type { Plot } from '../../story/plot/plot-data.ts';
import { type Estimate, type Summary, statisticOf, summaryOf } from '../../story/plot/statistics.ts';
import {
  doubtAbout,
  estimateText,
  intervalText,
  tellSummary,
  variantText,
  warningAbout,
} from '../../story/plot/tell-plot.ts';
import type { Variant } from '../../story/plot/variants.ts';
import type { Color } from '../colors.ts';
import { line, path, rect, rounded, type Shape, text } from '../shapes.ts';
import { type Font, firstLines, textWidth, wrapped } from '../text.ts';
import { vertical } from '../track.ts';
import { type DrawnDot, dotRadius, drawDots, placeDots } from './plot-dots.ts';
import { type PlotScale, plotScale } from './plot-scale.ts';

/** The place of one variant, across all panels. */
export interface Band extends Pick<Box, 'y' | 'height'> {
  readonly color: Color;
}

export interface PlotRow {
  readonly variant: Variant;
  readonly box: Box;
  readonly drawnDots: readonly DrawnDot[];
  readonly summary: string;
  /** For a screen reader. */
  readonly words: string;
}

export interface PanelPlace {
  /** Around the bands. A line of headings stands above it, and the axis below. */
  readonly box: Box;
  readonly bands: readonly Band[];
  readonly font: Font;
}

/** The ticks, and two lines for the name. */
export const AXIS_LINES = 3;
const APART_WIDTH = 40;

export function drawPanel(
  plot: Plot,
  metric: Metric,
  place: PanelPlace,
): { shapes: readonly Shape[]; rows: readonly PlotRow[] } {
  const { box, bands, font } = place;
  const index = plot.metrics.indexOf(metric);
  const summaries = plot.dots.map((dots) => summaryOf(dots, metric, index));
  const values = plot.dots.flat().map((dot) => dot.values[index]);
  const published = (index === 0 && plot.published) || [];
  const doubts = plot.dots.map(warningAbout(plot, metric) ? () => strings.seeWarning : doubtAbout);
  const column = numberColumn(summaries, doubts, metric, place);
  const hasApart = values.some((value) => typeof value === 'object');
  const apart = { ...box, x: column.x - 8 - APART_WIDTH, width: APART_WIDTH };
  const width = (hasApart ? apart.x : column.x) - 18 - box.x;
  const scale = plotScale(
    [...values, ...published].filter((value) => typeof value === 'number'),
    metric,
    [box.x, box.x + width],
    font,
  );
  const shapes = [...drawAxis(scale, metric, place), ...column.shapes];
  if (hasApart) {
    const heading =
      summaries.some(({ withoutValue }) => withoutValue) || !summaries.some(({ unfinished }) => unfinished)
        ? strings.noValue
        : metric.unit === 'condition'
          ? strings.noVerdict
          : strings.unfinishedHeading;
    shapes.push(
      rect(apart, 4, { fill: 'role-seeking-soft' }),
      text(heading, { x: apart.x + apart.width, y: box.y - font.size }, font, 'role-seeking', 'end'),
    );
  }
  const rows = plot.variants.map((variant, at): PlotRow => {
    const { y, height, color } = present(bands[at], 'band');
    const summary = present(summaries[at], 'summary');
    const row = { dots: plot.dots[at] ?? [], index, scale, apart, box: { x: box.x, y, width, height } };
    const drawnDots = placeDots(row);
    shapes.push(...drawDots(drawnDots, dotRadius(row), color), ...drawEstimate(summary.estimate, scale, row.box));
    if (published[at] !== undefined) shapes.push(diamond({ x: scale.x(published[at]), y: y + height / 2 }));
    const told = [tellSummary(summary, metric), doubts[at]].filter(Boolean).join(', ');
    const words = `${[metric.name, variantText(variant)].filter(Boolean).join(', ')}: ${told}.`;
    return { variant, drawnDots, words, summary: told, box: { ...row.box, x: box.x - 8, width: column.x - box.x } };
  });
  return { shapes, rows };
}

/** The typical values and their intervals, in one line if the bands are low. */
function numberColumn(
  summaries: readonly Summary[],
  doubts: readonly (string | undefined)[],
  metric: Metric,
  { box, bands, font }: PanelPlace,
) {
  const bold: Font = { ...font, weight: 650 };
  const small: Font = { ...font, size: Math.max(font.size - 2, 11) };
  const isLow = (bands[0]?.height ?? 0) < 2 * font.size + 2;
  const texts = summaries.map(({ estimate, unfinished }, index) =>
    estimate
      ? [estimateText(estimate, metric), doubts[index] ?? intervalText(estimate, metric)]
      : unfinished > 0
        ? ['–', strings.noVerdict]
        : [],
  );
  const heading = strings.statistic(statisticOf(metric));
  const valueWidth = Math.max(4 * font.size, ...texts.map(([value = '']) => textWidth(value, bold)));
  const intervalWidth = Math.max(0, ...texts.map(([, interval = '']) => textWidth(interval, small)));
  const x =
    box.x +
    box.width -
    Math.max(isLow ? valueWidth + 6 + intervalWidth : valueWidth, intervalWidth, textWidth(heading, font));
  const shapes = bands.flatMap(({ y, height, color }, index) => {
    const [value = '', interval = ''] = texts[index] ?? [];
    const shift = isLow || interval === '' ? 0 : font.size / 2 + 0.5;
    return [
      text(value, { x, y: y + height / 2 - shift }, bold, doubts[index] ? 'muted' : color),
      text(interval, { x: x + (isLow ? valueWidth + 6 : 0), y: y + height / 2 + shift }, small, 'muted'),
    ];
  });
  return {
    x,
    shapes: [text(heading, { x, y: box.y - font.size }, font, 'muted'), ...shapes.filter((shape) => shape.text)],
  };
}

function drawAxis(scale: PlotScale, metric: Metric, { box, font }: PanelPlace): readonly Shape[] {
  const bottom = box.y + box.height;
  const lineAt = (number: number) => bottom + (number + 0.7) * (font.size + 3);
  const bold: Font = { ...font, weight: 650 };
  const name = wrapped(scale.isLog ? strings.onLogScale(metric.name) : metric.name, bold, box.width);
  return [
    ...scale.ticks.flatMap(({ x, words }) => [
      line(vertical(x, box.y, bottom), { stroke: 'line', strokeWidth: 1 }),
      text(words, { x, y: lineAt(0) }, font, 'muted', 'middle'),
    ]),
    ...firstLines(name, 2, bold, box.width).map((words, index) =>
      text(words, { x: box.x + box.width / 2, y: lineAt(index + 1) }, bold, 'ink', 'middle'),
    ),
  ];
}

function drawEstimate(estimate: Estimate | undefined, { x }: PlotScale, row: Box): readonly Shape[] {
  if (estimate === undefined || (estimate.isLowerBound && estimate.most === undefined)) return [];
  const { value, low, high } = estimate;
  const height = Math.min(row.height - 3, 36);
  const y = row.y + (row.height - height) / 2;
  const interval = rect({ x: x(low), y, width: x(high) - x(low), height }, 2, { fill: 'ink', opacity: 0.14 });
  if (estimate.isLowerBound) return [interval];
  return [...(low === -Infinity ? [] : [interval]), rect({ x: x(value) - 1, y, width: 2, height }, 1, { fill: 'ink' })];
}

function diamond({ x, y }: Point): Shape {
  return path(`M${rounded(x)} ${rounded(y - 6)}l6 6l-6 6l-6 -6z`, { fill: 'surface', stroke: 'ink' });
}
