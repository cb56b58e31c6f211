/** The tree form: a block tree with each process's tip, above a row of cards (docs/scenes.md). */

import { type Box, boundsOf, centreOf, padded } from '../../../core/base/geometry.ts';
import { own } from '../../../core/base/own.ts';
import type { Tree } from '../../../core/scene/scene.ts';
import { withNames } from '../../../story/names.ts';
import { line } from '../../shapes.ts';
import { trackOf } from '../../track.ts';
import type { DrawnCard } from '../elements/card.ts';
import { orCards } from '../elements/cards.ts';
import { emphasisOf } from '../elements/emphasis.ts';
import { drawFocus } from '../elements/focus.ts';
import { initialOccupied } from '../elements/labels.ts';
import { alongRoutes, type Ends } from '../elements/lanes.ts';
import { drawLinks, HEALTHY_LINK, underArrows, withFaultyLinks } from '../elements/links.ts';
import { drawFlights } from '../elements/travelling.ts';
import { drawWalls } from '../elements/walls.ts';
import type { CardContent } from '../input/content.ts';
import { areEndsShown, type SceneInput } from '../input/scene-input.ts';
import { bodyLines, drawLinesCard, headLines, heightOf, RADIUS, stacked, widthOf } from '../logs/lines.ts';
import { pairKey } from '../needs/space-needs.ts';
import { emptyPicture, type Form, type Picture } from '../picture.ts';
import { drawTree } from './blocks.ts';
import { chainOf, nodesOf, type TreeNode } from './grid.ts';
import { layOutTree, type TreeBoard, type TreeMeasures } from './layout.ts';

const NO_TREE: Tree = { blocks: [] };
const BLOCK_HEIGHT = { plain: 46, withText: 58 };

export const TREE: Form = {
  measure({ scene: { tree = NO_TREE }, cards }): TreeMeasures {
    const lines = cards.map((card) => [...headLines(card), ...bodyLines(card, 0)]);
    return {
      columns: new Set(tree.blocks.map(({ height }) => height)).size,
      rows: new Set([...nodesOf(tree).values()].map(({ row }) => row)).size,
      blockHeight: tree.blocks.some(({ text }) => text) ? BLOCK_HEIGHT.withText : BLOCK_HEIGHT.plain,
      cardWidth: widthOf(lines.flat()),
      cardHeight: Math.max(...lines.map(heightOf)),
    };
  },
  arrange(needs, size, places) {
    const board = layOutTree(needs, size, places);
    return orCards((input) => drawPicture(input, board), needs, size, places);
  },
};

function drawPicture(input: SceneInput, board: TreeBoard): Picture {
  const { content, only } = input;
  const { frame, scale, grid } = board;
  const { tree = NO_TREE } = content.scene;
  const nodes = nodesOf(tree);
  const isDrawn = (ends: Ends) => areEndsShown(input, ends);
  const cards = content.cards.flatMap((card) => {
    const box = board.boxes.get(card.id);
    if (box === undefined || only?.includes(card.id) === false) return [];
    const tip = nodes.get(own(tree.tips ?? {}, card.id) ?? '');
    return [{ ...drawProcess(card, box, input), content: withSpokenChain(card, tip, input) }];
  });
  const top = grid.area.y + grid.area.height;
  const below = { ...frame, y: top, height: frame.height - top };
  const occupied = initialOccupied(
    below,
    cards.map(({ box }) => box),
  );
  // A wall must also cross the links below the cards, and its label must not hide them.
  const reserved = new Map(
    [...board.boxes].map(([id, box]) => [id, { reserved: { ...box, height: box.height + board.arcDepth - RADIUS } }]),
  );
  const aboveLinks = { ...below, height: centreOf(boundsOf([...board.boxes.values()])).y - top };
  const walls = drawWalls(input, { ...board, cards: reserved }, { ...occupied, frame: aboveLinks });
  const focus = drawFocus(alongRoutes(input.focus.filter(isDrawn), board), withFaultyLinks(occupied, input, board));
  const links = drawLinks(input, { board, occupied, focus })
    .filter(isDrawn)
    .map((link) => (link.fault === '' ? { ...link, shapes: [line(link.track.points, HEALTHY_LINK)] } : link));
  const wayOf = ({ from, to }: Ends) => {
    const route = board.routes.get(pairKey(from, to));
    return route && trackOf(route, from, 1).points;
  };
  return {
    ...emptyPicture(frame),
    scale,
    ground: walls.ground,
    showsState: true,
    sides: walls.sides,
    between: walls.between,
    movable: [...board.boxes.keys()],
    links: underArrows(links, focus),
    cards,
    labels: [...drawTree(tree, nodes, input, grid), ...walls.drawLabels()],
    focus,
    flights: drawFlights(input, focus, wayOf, occupied),
  };
}

function drawProcess(content: CardContent, box: Box, input: SceneInput): DrawnCard {
  const before = input.before?.cards.find(({ id }) => id === content.id);
  const body = bodyLines(input.hidesNotes ? { ...content, note: '' } : content, 0, before);
  return drawLinesCard(
    content,
    box,
    stacked([...headLines(content), ...body], padded(box, -1)),
    emphasisOf(content, input),
  );
}

/** Adds the process's chain as a row that is not drawn, so that a screen reader reads it with the card. */
function withSpokenChain(
  card: CardContent,
  tip: TreeNode | undefined,
  { content, hidesNotes }: SceneInput,
): CardContent {
  if (tip === undefined) return card;
  const cells = chainOf(tip)
    .toReversed()
    .map(({ block: { id, text, style } }) => ({
      text: text ? `${id} (${withNames(content.named, text)})` : id,
      hue: card.hue,
      style,
    }));
  const label = hidesNotes ? '' : withNames(content.named, tip.block.note ?? '');
  return { ...card, rows: [...card.rows, { kind: 'cells', label, stable: false, cells, positions: [] }] };
}
