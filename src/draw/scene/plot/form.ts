/** The plot form: charts side by side or below each other. On the page, processes without a lane get a row of tiles. */

import type { Box, Size } from '../../../core/base/geometry.ts';
import { oneLine } from '../../../core/base/words.ts';
import type { Plot } from '../../../core/sim/protocol/scene-plot.ts';
import { withNames } from '../../../story/names.ts';
import { text } from '../../shapes.ts';
import { type Font, fitted, textWidth } from '../../text.ts';
import type { Content } from '../content.ts';
import { emphasisOf, withEmphasis } from '../marks/emphasis.ts';
import { emptyPicture, type Form, type Picture } from '../picture.ts';
import { baseOf, type Largest, largestIn } from '../room.ts';
import type { Still } from '../still.ts';
import { concerns, faultSpans, withFaults } from './faults.ts';
import { messageTargets } from './message-targets.ts';
import { drawPanel, type Fonts, type Panel } from './panel.ts';
import { extentsOf, type PlotMeasure, type PlotMeasures, rangeOf, ticksOf } from './scale.ts';
import { detailOf, drawTile, drawTileRow, MARGIN, widthInEms } from './tiles.ts';

export const PLOT: Form = {
  measure,
  arrange(room, size) {
    // Axes grow with the run. What would move a process comes from the base run.
    const largest: Largest<PlotMeasures> = (name) =>
      largestIn<PlotMeasures>(/^(role|note)Width/.test(name) ? baseOf(room) : room)(name);
    const order = [...Object.keys(baseOf(room).scene.cards ?? {}), ...room.cards.keys()];
    return (still) => draw(still, largest, order, size);
  },
};

/** Least sizes, px: of a plot beside another, of one with labels at its right, and of a box that shows minor plots. */
const LEAST = { beside: 210, labelled: 600, minorWidth: 560, minorHeight: 340 };
const MINOR_SHARE = 0.56;

function measure({ scene: { plots = [] }, cards, named }: Content): Record<string, number> {
  const ems = (words = '') => widthInEms(withNames(named, words));
  return Object.fromEntries([
    // With the widest digit, a tile keeps its size while a number in it changes.
    ...cards.map((card): PlotMeasure => [`roleWidth ${card.id}`, widthInEms(detailOf(card).replace(/\d/g, '4'))]),
    ...plots.flatMap((plot, index): PlotMeasure[] => [
      ...extentsOf(plot, index),
      [`noteWidth ${index}`, ems(plot.note)],
      [
        `rightLabelWidth ${index}`,
        Math.max(
          0,
          ...plot.marks.map((mark) =>
            ('curve' in mark || 'rule' in mark) && mark.side === 'right' ? ems(mark.label) : 0,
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
function draw(still: Still, largest: Largest<PlotMeasures>, order: readonly string[], size: Size): Picture {
  const { run, world, content, only, hidesNotes, isInteractive } = still;
  const { plots = [] } = content.scene;
  const fonts = fontsFor(size);
  const nameFont: Font = { ...fonts.axis, weight: 650 };
  const say = (words: string) => withNames(content.named, oneLine(words));
  const laneless = content.cards
    .filter(({ id }) => (only?.includes(id) ?? true) && !plots.some(({ lanes }) => lanes?.includes(id)))
    .sort((a, b) => order.indexOf(a.id) - order.indexOf(b.id));
  const tileRow = isInteractive ? drawTileRow(laneless, largest, size) : [];
  const faults = faultSpans(run.scenario, run.trace.prefix(world.events), world.at);
  // Without a time axis, a line above the plots names the faults in force.
  const hasFaultLine =
    plots.every(({ x }) => x.unit !== 'time') &&
    (isInteractive ||
      faultSpans(run.scenario, run.trace, Infinity).some((fault) => plots.some((plot) => concerns(fault, plot))));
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
    const plot = { ...withFaults(panel.plot, panel.xRange, faults), ...(hidesNotes && { note: undefined }) };
    const drawn = drawPanel({ ...panel, plot }, fonts, say);
    const width = panel.left - 7;
    const height = Math.max(1, Math.min(3 * nameFont.size, drawn.laneHeight - 2));
    const every = Math.ceil((fonts.axis.size + 0.1) / drawn.laneHeight);
    for (const [index, lane] of (panel.plot.lanes ?? []).entries()) {
      const { y } = drawn.place([0, index]);
      const card = content.cards.find(({ id }) => id === lane && !cards.some((one) => one.content.id === id));
      if (card) cards.push(drawTile(card, { x: panel.box.x, y: y - height / 2, width, height }, nameFont));
      else if (index % every === 0)
        labels.push(
          text(fitted(say(lane), fonts.axis, width), { x: panel.box.x + width, y }, fonts.axis, 'muted', 'end'),
        );
    }
    return { ...drawn, isTime: panel.plot.x.unit === 'time' };
  });
  const messages = panels.flatMap((panel) => panel.messages);
  return {
    ...emptyPicture(size),
    cards: cards.map((card) => ({ ...card, shapes: withEmphasis(card.shapes, emphasisOf(card.content, still)) })),
    focus: isInteractive ? messageTargets(messages, still) : [],
    ground: panels.flatMap(({ ground }) => ground),
    labels: [...labels, ...panels.flatMap((panel) => panel.labels)],
    timeAxes: panels.filter(({ isTime }) => isTime).map(({ area, xRange: [from, to] }) => ({ box: area, from, to })),
  };
}

function arrangePanels(
  plots: readonly Plot[],
  box: Box,
  largest: Largest<PlotMeasures>,
  fonts: Fonts,
  laneWidth: (lane: string) => number,
): readonly Panel[] {
  const isStacked = plots.some(({ below }) => below) || box.width < plots.length * LEAST.beside;
  const hasMinor = isStacked ? box.height >= LEAST.minorHeight : box.width >= LEAST.minorWidth;
  const shown = plots
    .map((plot, index) => {
      const yRange = rangeOf(plot, index, 'y', largest);
      const heads =
        plot.lanes?.map(laneWidth) ??
        ticksOf(yRange, 12, plot.y?.unit).map((tick) => textWidth(tick.text, fonts.axis) + 10);
      const labelRoom = Math.min((largest(`rightLabelWidth ${index}`) + 1.8) * fonts.label.size, box.width / 5);
      return {
        plot,
        xRange: rangeOf(plot, index, 'x', largest),
        yRange,
        left: Math.min(Math.max(4, ...heads), box.width / 3),
        right: box.width >= LEAST.labelled && largest(`rightLabelWidth ${index}`) ? labelRoom : 6,
        noteLength: largest(`noteWidth ${index}`),
        share: plot.minor ? MINOR_SHARE : 1,
      };
    })
    .filter(({ plot }, index) => index === 0 || hasMinor || !plot.minor);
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
      hasXAxis: JSON.stringify([below?.xRange, below?.plot.x]) !== JSON.stringify([panel.xRange, panel.plot.x]),
    };
  });
}
