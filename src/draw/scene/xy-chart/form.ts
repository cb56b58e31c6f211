/**
 * The chart form: charts side by side or below each other. On the page, processes without a lane get a row of tiles.
 */

import type { Size } from '../../../core/base/geometry.ts';
import { oneLine } from '../../../core/base/words.ts';
import { withNames } from '../../../story/names.ts';
import { text } from '../../shapes.ts';
import { type Font, fitted } from '../../text.ts';
import { emphasisOf, withEmphasis } from '../elements/emphasis.ts';
import type { Content } from '../input/content.ts';
import type { SceneInput } from '../input/scene-input.ts';
import { type Largest, largestIn, layoutNeeds } from '../needs/space-needs.ts';
import { emptyPicture, type Form, type Picture } from '../picture.ts';
import { arrangePanels } from './arrange-panels.ts';
import { concerns, faultSpans, withFaults, withHitMessages, withInstants } from './faults.ts';
import { type ChartFonts, drawLaneHeads, laneHeadWidth } from './lane-heads.ts';
import { messageTargets } from './message-targets.ts';
import { drawPanel } from './panel.ts';
import { type ChartMeasure, type ChartMeasures, extentsOf } from './scale.ts';
import { sharedLanes } from './shared-lanes.ts';
import { detailOf, drawTileRow, MARGIN, type TileRoom, widthInEms } from './tiles.ts';

export const XY_CHART: Form = {
  measure,
  arrange(needs, size) {
    // Axis measures come from the run, so they can grow. Widths that would move a process come from the room.
    const largest: Largest<ChartMeasures> = (name) =>
      largestIn<ChartMeasures>(/^(role|note)Width/.test(name) ? layoutNeeds(needs) : needs)(name);
    const tiled = [...Object.keys(layoutNeeds(needs).scene.cards ?? {}), ...needs.cards.keys()];
    const clients = [...needs.cards].flatMap(([id, { isClient }]) => (isClient ? [id] : []));
    const newClients = clients.filter((id) => !layoutNeeds(needs).cards.has(id));
    return (input) => draw(input, { size, largest, clients, newClients, tiled });
  },
};

/** Above and below the charts, px. */
const PADDING = 6;
const FAULT_LINE_EMS = 1.4;

/** The parts of the layout that stay the same throughout a run. */
interface Layout extends TileRoom {
  /** The processes that have a tile, in order. */
  readonly tiled: readonly string[];
}

function measure({ scene: { plots = [] }, cards, named }: Content): Record<string, number> {
  const ems = (words = '') => widthInEms(withNames(named, words));
  return Object.fromEntries([
    // Measure every digit as the widest one, so that a tile keeps its size when a number in it changes.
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

function fontsFor(size: Size): ChartFonts {
  const isLarge = size.width >= 900 && size.height >= 400;
  const label = isLarge ? 18 : size.width < 640 ? 12 : size.height >= 340 ? 15 : 13;
  const axis: Font = { family: 'words', size: Math.round(0.9 * label), weight: 500 };
  return {
    label: { family: 'words', size: label, weight: 650 },
    axis,
    name: { ...axis, weight: 650 },
  };
}

function draw(input: SceneInput, layout: Layout): Picture {
  const { size, largest, tiled } = layout;
  const { run, world, content, hidesNotes, isInteractive } = input;
  const fonts = fontsFor(size);
  const say = (words: string) => withNames(content.named, oneLine(words));
  const faults = withInstants(faultSpans(run, run.trace.prefix(world.events), world.at), input);
  const inForce = say(faults.flatMap(({ span, label }) => (span[1] === world.at ? [label] : [])).join(' · '));

  const tileRow = isInteractive ? drawTileRow(cardsWithoutLane(input, tiled), layout) : [];
  const hasFaultLine = needsFaultLine(input);
  const top = PADDING + (hasFaultLine ? FAULT_LINE_EMS * fonts.name.size : 0);
  const bottom = tileRow[0]?.box.y ?? size.height;
  const box = { x: MARGIN, y: top, width: size.width - 2 * MARGIN, height: bottom - top - PADDING };
  const faultLine = text(fitted(inForce, fonts.name, box.width), { x: MARGIN, y: top / 2 }, fonts.name, 'fault');

  const headWidth = (lane: string) => laneHeadWidth(lane, { fonts, say, largest, isTile: tiled.includes(lane) });
  const panels = arrangePanels(content.scene.plots ?? [], { box, largest, fonts, headWidth }).map((panel) => {
    const chart = {
      ...withFaults(withHitMessages(panel.chart, input), panel.xRange, faults),
      ...(hidesNotes && { note: undefined }),
    };
    const shared = sharedLanes(chart.lanes ?? [], layout);
    return { ...panel, shared, ...drawPanel({ ...panel, chart, shared }, fonts, say, content.hues) };
  });
  const heads = drawLaneHeads(panels, content.cards, { fonts, say });
  const messages = panels.flatMap((panel) => panel.messages);
  return {
    ...emptyPicture(size),
    cards: [...tileRow, ...heads.tiles].map((tile) => ({
      ...tile,
      shapes: withEmphasis(tile.shapes, emphasisOf(tile.content, input)),
    })),
    focus: isInteractive ? messageTargets(messages, input) : [],
    ground: panels.flatMap(({ ground }) => ground),
    labels: [...(hasFaultLine ? [faultLine] : []), ...heads.labels, ...panels.flatMap(({ labels }) => labels)],
    timeAxes: panels
      .filter(({ chart }) => chart.x.unit === 'time')
      .map(({ area, xRange: [from, to] }) => ({ box: area, from, to })),
  };
}

function cardsWithoutLane({ content, only }: SceneInput, order: readonly string[]): Content['cards'] {
  const { plots = [] } = content.scene;
  return content.cards
    .filter(({ id }) => (only?.includes(id) ?? true) && !plots.some(({ lanes }) => lanes?.includes(id)))
    .sort((a, b) => order.indexOf(a.id) - order.indexOf(b.id));
}

/**
 * A chart without a time axis lists the active faults in a line above it. The page always reserves space for that line.
 */
function needsFaultLine({ run, content, isInteractive }: SceneInput): boolean {
  const { plots = [] } = content.scene;
  if (plots.some(({ x }) => x.unit === 'time')) return false;
  if (isInteractive) return true;
  return faultSpans(run, run.trace, Infinity).some((fault) => plots.some((chart) => concerns(fault, chart)));
}
