/** A hash ring with routing tables instead of cards (docs/scenes.md). */

import { type Box, between, boxAt, type Point } from '../../../core/base/geometry.ts';
import type { RoutingTable } from '../../../core/scene/scene.ts';
import { soft } from '../../colors.ts';
import { circle, type Shape, text } from '../../shapes.ts';
import { FONTS, textWidth } from '../../text.ts';
import { trackOf } from '../../track.ts';
import { drawArrow } from '../elements/arrow.ts';
import { type DrawnCard, drawCard } from '../elements/card.ts';
import { orCards } from '../elements/cards.ts';
import { type Emphasis, emphasisOf, outlineOf } from '../elements/emphasis.ts';
import { drawFocus } from '../elements/focus.ts';
import { drawHashRing, drawRule } from '../elements/hash-ring.ts';
import { initialOccupied, isClear, type Occupied } from '../elements/labels.ts';
import { alongRoutes, type Ends } from '../elements/lanes.ts';
import { drawLinks, underArrows, withFaultyLinks } from '../elements/links.ts';
import { drawPointers } from '../elements/pointers.ts';
import { drawFlights } from '../elements/travelling.ts';
import { drawWalls } from '../elements/walls.ts';
import { isCircle, tablesOf } from '../form-name.ts';
import { type CardContent, FAULT_WORDS } from '../input/content.ts';
import { areEndsShown, type SceneInput } from '../input/scene-input.ts';
import { DOT_RADIUS } from '../layout/arrangement.ts';
import { chord } from '../layout/circle.ts';
import type { Form, Picture } from '../picture.ts';
import { layOutRouting, type RoutingBoard, type RoutingMeasures } from './layout.ts';
import { drawTable, entryHue, tableSize } from './table.ts';

export const ROUTING: Form = {
  measure(content): RoutingMeasures {
    const sizes = (tablesOf(content.scene) ?? []).map((table) => tableSize(table, content));
    return {
      tableWidth: Math.max(0, ...sizes.map(({ width }) => width)),
      tableHeight: Math.max(0, ...sizes.map(({ height }) => height)),
    };
  },
  arrange(needs, size, places) {
    const board = isCircle(needs.layout) ? layOutRouting(needs, needs.layout, size) : undefined;
    return orCards(board && ((input) => drawRouting(input, board)), needs, size, places);
  },
};

function drawRouting(input: SceneInput, board: RoutingBoard): Picture {
  const { world, content, only } = input;
  const { dots, ports } = board.circle;
  const isDrawn = (ends: Ends) => areEndsShown(input, ends);
  const tables = placeTables(input, board);
  const cards = content.cards
    .filter(({ id }) => only?.includes(id) !== false)
    .flatMap(
      (card) => drawProcess(card, emphasisOf(card, input), board, tables.find(({ of }) => of === card.id)?.box) ?? [],
    );
  const occupied = initialOccupied(
    board.frame,
    [...cards, ...tables].map(({ box }) => box),
  );
  const roles = cards.flatMap((card) => drawRole(card.content, dots.get(card.content.id), occupied));
  const ring = drawHashRing({ ...content, cards: [] }, board, occupied);
  const reserved = new Map(cards.map((card) => [card.content.id, { reserved: card.box }]));
  const walls = drawWalls(input, { ...board, cards: reserved }, occupied);
  const focus = drawFocus(alongRoutes(input.focus.filter(isDrawn), board), withFaultyLinks(occupied, input, board));
  const isExtra = (ends: Ends) => isDrawn(ends) && !focus.some(({ from, to }) => from === ends.from && to === ends.to);
  const pointers = drawPointers(content.pointers.filter(isExtra), world, board, occupied);
  const wayOf = ({ from, to }: Ends) =>
    trackOf(chord(dots, ports, { a: from, b: to, words: 0, hasPointer: false }), from, 0).points;
  const entries = tables
    .flatMap(({ of, rows }) =>
      [...new Set(rows.flatMap(({ to }) => to ?? []))].map((to) => ({
        from: of,
        to,
        isUsed: rows.some((row) => row.marked && row.to === to),
      })),
    )
    .filter((ends) => ends.from !== ends.to && isExtra(ends))
    .flatMap((ends) =>
      ends.isUsed
        ? drawArrow(wayOf(ends), entryHue(ends.to, content), { strokeWidth: 3.8 })
        : drawArrow(wayOf(ends), 'muted', { strokeWidth: 1, opacity: 0.4 }),
    );
  const links = drawLinks(input, { board, occupied, focus })
    .filter(isDrawn)
    .map((link) => (link.fault === '' ? { ...link, shapes: [] } : link));
  const rule = drawRule(content, board, occupied);
  return {
    frame: board.frame,
    scale: board.scale,
    sides: walls.sides,
    between: walls.between,
    ground: [...ring.ground, ...walls.ground, ...entries, ...tables.flatMap((one) => drawTable(one, one.box, content))],
    links: underArrows(links, [...focus, ...content.pointers]),
    pointers: pointers.arrows,
    cards,
    dots: new Map(),
    labels: [...roles, ...ring.labels, ...pointers.labels, ...walls.drawLabels(), ...rule],
    focus,
    flights: drawFlights(input, focus, wayOf, occupied),
  };
}

/** A single table goes on its process's side of the ring. Two tables are ordered by their processes' x. */
function placeTables(
  { content, only }: SceneInput,
  board: RoutingBoard,
): readonly (RoutingTable & { readonly box: Box })[] {
  const xOf = ({ of }: RoutingTable) => board.circle.dots.get(of)?.x ?? 0;
  return (tablesOf(content.scene) ?? [])
    .filter(({ of }) => only?.includes(of) !== false)
    .sort((a, b) => xOf(a) - xOf(b))
    .flatMap((table, index, { length }) => {
      const box = board.tableBoxes[length === 1 && xOf(table) > 0 ? 1 : index];
      return box === undefined ? [] : [{ ...table, box }];
    });
}

/** A table counts as the first row of its process, so that a lesson can highlight it. */
function drawProcess(
  content: CardContent,
  emphasis: Emphasis,
  board: RoutingBoard,
  table: Box | undefined,
): DrawnCard | undefined {
  const placed = board.cards.get(content.id);
  const at = board.circle.dots.get(content.id);
  if (at === undefined)
    return (
      placed &&
      drawCard({ content, placed, emphasis, before: undefined, timer: undefined, hasTimers: false, cellRanges: [] })
    );
  const hue = content.fault === undefined ? content.hue : 'fault';
  const isSolid = content.fault === undefined && content.role !== '' && emphasis !== 'quiet';
  const dash = content.fault === 'crashed' ? '4 4' : undefined;
  return {
    content,
    box: boxAt(at, { width: 2 * DOT_RADIUS, height: 2 * DOT_RADIUS }),
    radius: DOT_RADIUS,
    shapes: [
      circle(at, DOT_RADIUS, { fill: isSolid ? hue : soft(hue) }),
      circle(at, DOT_RADIUS, { ...outlineOf(hue, emphasis), dash }),
      text(fitsDisc(content.name) ? content.name : content.id, at, FONTS.strong, isSolid ? 'surface' : 'ink', 'middle'),
    ],
    timer: undefined,
    rows: table === undefined || content.rows.length === 0 ? [] : [{ row: 0, box: table }],
  };
}

function fitsDisc(name: string): boolean {
  return textWidth(name, FONTS.strong) <= 2 * DOT_RADIUS;
}

/** Outside the ring if there is room, and else inside. */
function drawRole(
  { name, role, note, fault, hue }: CardContent,
  at: Point | undefined,
  occupied: Occupied,
): readonly Shape[] {
  const status = fault === undefined ? role || note : FAULT_WORDS[fault];
  const words = [fitsDisc(name) ? '' : name, status].filter(Boolean).join(': ');
  if (at === undefined || words === '') return [];
  const aside = (at.x < 0 ? -1 : 1) * (DOT_RADIUS + 5 + textWidth(words, FONTS.strong) / 2);
  const label = [
    { x: at.x + aside, y: at.y + (at.y < -3 * Math.abs(at.x) ? -10 : 6) },
    { x: at.x - aside, y: at.y },
    between(at, { x: 0, y: 0 }, 0.25),
  ]
    .map((place) => text(words, place, FONTS.strong, fault === undefined ? hue : 'fault', 'middle'))
    .find(({ box }) => isClear(box, occupied));
  if (label === undefined) return [];
  occupied.labels.push(label.box);
  return [label];
}
