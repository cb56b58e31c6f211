/** The chart form: charts side by side or below each other. On the page, processes without a lane get a row of tiles. */

import type { Box, Size } from '../../../core/base/geometry.ts';
import { oneLine } from '../../../core/base/words.ts';
import type { XyChart } from '../../../core/sim/protocol/scene-xy-chart.ts';
import { withNames } from '../../../story/names.ts';
import { text } from '../../shapes.ts';
import { type Font, fitted, textWidth } from '../../text.ts';
import { emphasisOf, withEmphasis } from '../elements/emphasis.ts';
import type { Content } from '../input/content.ts';
import type { SceneInput } from '../input/scene-input.ts';
import { type Largest, largestIn, layoutNeeds } from '../needs/space-needs.ts';
import { emptyPicture, type Form, type Picture } from '../picture.ts';
import { concerns, faultSpans, withFaults } from './faults.ts';
import { messageTargets } from './message-targets.ts';
import { drawPanel, type Fonts, type Panel } from './panel.ts';
import { type ChartMeasure, type ChartMeasures, extentsOf, rangeOf, ticksOf } from './scale.ts';
import { detailOf, drawTile, drawTileRow, MARGIN, widthInEms } from './tiles.ts';

export const XY_CHART: Form = {
  measure,
  arrange(needs, size) {
    // Axes grow with the run. What would move a process comes from the unedited run.
    const largest: Largest<ChartMeasures> = (name) =>
      largestIn<ChartMeasures>(/^(role|note)Width/.test(name) ? layoutNeeds(needs) : needs)(name);
    const order = [...Object.keys(layoutNeeds(needs).scene.cards ?? {}), ...needs.cards.keys()];
    return (input) => draw(input, largest, order, size);
  },
};

/** Least sizes, px: of a chart beside another, of one with labels at its right, and of a box that shows minor charts. */
const LEAST = { beside: 210, labelled: 600, minorWidth: 560, minorHeight: 340 };
const MINOR_SHARE = 0.56;

function measure({ scene: { plots = [] }, cards, named }: Content): Record<string, number> {
  const ems = (words = '') => widthInEms(withNames(named, words));
  return Object.fromEntries([
    // With the widest digit, a tile keeps its size while a number in it changes.
    ...cards.map((card): ChartMeasure => [`roleWidth ${card.id}`, widthInEms(detailOf(card).replace(/\d/g, '4'))]),
    ...plots.flatMap((chart, index): ChartMeasure[] => [
      ...extentsOf(chart, index),
      [`noteWidth ${index}`, ems(chart.note)],
      [
        `rightLabelWidth ${index}`,
        Math.max(
          0,
          ...chart.marks.map((element) =>
            ('curve' in element || 'rule' in element) && element.side === 'right' ? ems(element.label) : 0,
          ),
        ),
      ],
    ]),
  ]);
}

function fontsFor(size: Size): Fonts {
  const isLarge = size.width >= 900 && size.height >= 400;
  const label = isLarge ? 18 : size.width < 640 ? 12 : size.height >= 340 ? 15 : 13;
  return {
    label: { family: 'words', size: label, weight: 650 },
    axis: { family: 'words', size: Math.round(0.9 * label), weight: 500 },
  };
}

/** `order`: of the tiles. */
function draw(input: SceneInput, largest: Largest<ChartMeasures>, order: readonly string[], size: Size): Picture {
  const { run, world, content, only, hidesNotes, isInteractive } = input;
  const { plots = [] } = content.scene;
  const fonts = fontsFor(size);
  const nameFont: Font = { ...fonts.axis, weight: 650 };
  const say = (words: string) => withNames(content.named, oneLine(words));
  const laneless = content.cards
    .filter(({ id }) => (only?.includes(id) ?? true) && !plots.some(({ lanes }) => lanes?.includes(id)))
    .sort((a, b) => order.indexOf(a.id) - order.indexOf(b.id));
  const tileRow = isInteractive ? drawTileRow(laneless, largest, size) : [];
  const faults = faultSpans(run.scenario, run.trace.prefix(world.events), world.at);
  // Without a time axis, a line above the charts names the faults in force.
  const hasFaultLine =
    plots.every(({ x }) => x.unit !== 'time') &&
    (isInteractive ||
      faultSpans(run.scenario, run.trace, Infinity).some((fault) => plots.some((chart) => concerns(fault, chart))));
  const top = 6 + (hasFaultLine ? 1.4 * nameFont.size : 0);
  const laneWidth = (lane: string) =>
    Math.max(textWidth(say(lane), nameFont), largest(`roleWidth ${lane}`) * nameFont.size) +
    (order.includes(lane) ? 20 : 9);
  const box = {
    x: MARGIN,
    y: top,
    width: size.width - 2 * MARGIN,
    height: (tileRow[0]?.box.y ?? size.height) - top - 6,
  };
  const cards = [...tileRow];
  const inForce = say(faults.flatMap(({ span, label }) => (span[1] === world.at ? [label] : [])).join(' · '));
  const labels = hasFaultLine
    ? [text(fitted(inForce, nameFont, box.width), { x: MARGIN, y: top / 2 }, nameFont, 'fault')]
    : [];
  const panels = arrangePanels(plots, box, largest, fonts, laneWidth).map((panel) => {
    const chart = { ...withFaults(panel.chart, panel.xRange, faults), ...(hidesNotes && { note: undefined }) };
    const drawn = drawPanel({ ...panel, chart }, fonts, say);
    const width = panel.left - 7;
    const height = Math.max(1, Math.min(3 * nameFont.size, drawn.laneHeight - 2));
    const every = Math.ceil((fonts.axis.size + 0.1) / drawn.laneHeight);
    for (const [index, lane] of (panel.chart.lanes ?? []).entries()) {
      const { y } = drawn.place([0, index]);
      const card = content.cards.find(({ id }) => id === lane && !cards.some((one) => one.content.id === id));
      if (card) cards.push(drawTile(card, { x: panel.box.x, y: y - height / 2, width, height }, nameFont));
      else if (index % every === 0)
        labels.push(
          text(fitted(say(lane), fonts.axis, width), { x: panel.box.x + width, y }, fonts.axis, 'muted', 'end'),
        );
    }
    return { ...drawn, isTime: panel.chart.x.unit === 'time' };
  });
  const messages = panels.flatMap((panel) => panel.messages);
  return {
    ...emptyPicture(size),
    cards: cards.map((card) => ({ ...card, shapes: withEmphasis(card.shapes, emphasisOf(card.content, input)) })),
    focus: isInteractive ? messageTargets(messages, input) : [],
    ground: panels.flatMap(({ ground }) => ground),
    labels: [...labels, ...panels.flatMap((panel) => panel.labels)],
    timeAxes: panels.filter(({ isTime }) => isTime).map(({ area, xRange: [from, to] }) => ({ box: area, from, to })),
  };
}

function arrangePanels(
  plots: readonly XyChart[],
  box: Box,
  largest: Largest<ChartMeasures>,
  fonts: Fonts,
  laneWidth: (lane: string) => number,
): readonly Panel[] {
  const isStacked = plots.some(({ below }) => below) || box.width < plots.length * LEAST.beside;
  const hasMinor = isStacked ? box.height >= LEAST.minorHeight : box.width >= LEAST.minorWidth;
  const shown = plots
    .map((chart, index) => {
      const yRange = rangeOf(chart, index, 'y', largest);
      const heads =
        chart.lanes?.map(laneWidth) ??
        ticksOf(yRange, 12, chart.y?.unit).map((tick) => textWidth(tick.text, fonts.axis) + 10);
      const labelRoom = Math.min((largest(`rightLabelWidth ${index}`) + 1.8) * fonts.label.size, box.width / 5);
      return {
        chart,
        xRange: rangeOf(chart, index, 'x', largest),
        yRange,
        left: Math.min(Math.max(4, ...heads), box.width / 3),
        right: box.width >= LEAST.labelled && largest(`rightLabelWidth ${index}`) ? labelRoom : 6,
        noteLength: largest(`noteWidth ${index}`),
        share: chart.minor ? MINOR_SHARE : 1,
      };
    })
    .filter(({ chart }, index) => index === 0 || hasMinor || !chart.minor);
  const gap = isStacked ? 0.5 * fonts.label.size : 1.4 * fonts.label.size;
  const unit =
    ((isStacked ? box.height : box.width - shown.reduce((sum, { left }) => sum + left, 0)) - gap * (shown.length - 1)) /
    shown.reduce((sum, { share }) => sum + share, 0);
  let next = isStacked ? box.y : box.x;
  return shown.map((panel, index): Panel => {
    const start = next;
    const length = unit * panel.share + (isStacked ? 0 : panel.left);
    next += length + gap;
    if (!isStacked) return { ...panel, box: { ...box, x: start, width: length }, hasXAxis: true };
    const below = shown[index + 1];
    return {
      ...panel,
      box: { ...box, y: start, height: length },
      left: Math.max(...shown.map(({ left }) => left)),
      right: Math.max(...shown.map(({ right }) => right)),
      hasXAxis: JSON.stringify([below?.xRange, below?.chart.x]) !== JSON.stringify([panel.xRange, panel.chart.x]),
    };
  });
}
