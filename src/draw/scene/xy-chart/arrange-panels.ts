/** Divides a box among charts: side by side where they fit, and otherwise stacked. */
import { sum } from 'd3';
import type { Box } from '../../../core/base/geometry.ts';
import type { XyChart } from '../../../core/scene/xy-chart.ts';
import { textWidth } from '../../text.ts';
import type { Largest } from '../needs/space-needs.ts';
import type { Fonts, Panel } from './panel.ts';
import { type ChartMeasures, rangeOf, ticksOf } from './scale.ts';

/** Least sizes, px: of a chart beside another, of one with labels at its right, and of a box that shows minor charts. */
const LEAST = { beside: 210, labelled: 600, minorWidth: 560, minorHeight: 340 };
const MINOR_SHARE = 0.56;
const GAP_EMS = { stacked: 0.5, sideBySide: 1.4 };

interface PanelOptions {
  readonly box: Box;
  readonly largest: Largest<ChartMeasures>;
  readonly fonts: Fonts;
  readonly headWidth: (lane: string) => number;
}

type Unplaced = Omit<Panel, 'box' | 'hasXAxis'>;

export function arrangePanels(charts: readonly XyChart[], options: PanelOptions): readonly Panel[] {
  const { box } = options;
  const isStacked = charts.some(({ below }) => below) || box.width < charts.length * LEAST.beside;
  const hasMinor = isStacked ? box.height >= LEAST.minorHeight : box.width >= LEAST.minorWidth;
  const shown = charts
    .map((chart, index) => measurePanel(chart, index, options))
    .filter(({ chart }, index) => index === 0 || hasMinor || !chart.minor);
  return isStacked ? stacked(shown, options) : sideBySide(shown, options);
}

function measurePanel(chart: XyChart, index: number, { box, largest, fonts, headWidth }: PanelOptions): Unplaced {
  const yRange = rangeOf(chart, index, 'y', largest);
  const heads =
    chart.lanes?.map(headWidth) ??
    ticksOf(yRange, 12, chart.y?.unit).map((tick) => textWidth(tick.text, fonts.axis) + 10);
  const labelEms = box.width >= LEAST.labelled ? largest(`rightLabelWidth ${index}`) : 0;
  return {
    chart,
    xRange: rangeOf(chart, index, 'x', largest),
    yRange,
    left: Math.min(Math.max(4, ...heads), box.width / 3),
    right: labelEms > 0 ? Math.min((labelEms + 1.8) * fonts.label.size, box.width / 5) : 6,
    noteLength: largest(`noteWidth ${index}`),
  };
}

/** All get the same margins, so that their x axes line up. */
function stacked(panels: readonly Unplaced[], { box, fonts }: PanelOptions): readonly Panel[] {
  const gap = GAP_EMS.stacked * fonts.label.size;
  const unit = (box.height - gap * (panels.length - 1)) / sum(panels, shareOf);
  const left = Math.max(...panels.map((panel) => panel.left));
  const right = Math.max(...panels.map((panel) => panel.right));
  const xAxes = panels.map(({ xRange, chart }) => JSON.stringify([xRange, chart.x]));
  let y = box.y;
  return panels.map((panel, index) => {
    const own = { ...box, y, height: unit * shareOf(panel) };
    y += own.height + gap;
    return { ...panel, box: own, left, right, hasXAxis: xAxes[index] !== xAxes[index + 1] };
  });
}

function sideBySide(panels: readonly Unplaced[], { box, fonts }: PanelOptions): readonly Panel[] {
  const gap = GAP_EMS.sideBySide * fonts.label.size;
  const unit = (box.width - sum(panels, ({ left }) => left) - gap * (panels.length - 1)) / sum(panels, shareOf);
  let x = box.x;
  return panels.map((panel) => {
    const own = { ...box, x, width: unit * shareOf(panel) + panel.left };
    x += own.width + gap;
    return { ...panel, box: own, hasXAxis: true };
  });
}

function shareOf({ chart }: Unplaced): number {
  return chart.minor ? MINOR_SHARE : 1;
}
