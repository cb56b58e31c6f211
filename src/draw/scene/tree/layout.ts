/** The fixed places of the tree form: the tree's grid, a row of cards below it, and the links below the cards. */

import { sinCos } from '../../../core/base/elementary.ts';
import { type Box, centreOf, clamp, type Size } from '../../../core/base/geometry.ts';
import type { Board } from '../elements/arrow.ts';
import { LARGEST_SCALE, leastScale, type Route, type Waypoint } from '../layout/arrangement.ts';
import { freeRoute } from '../layout/free-route.ts';
import type { Places } from '../layout/places.ts';
import { assignBoxes } from '../layout/process-boxes.ts';
import { largestIn, layoutNeeds, type SpaceNeeds } from '../needs/space-needs.ts';

/** Counts, and sizes in px at scale 1. */
export type TreeMeasures = Readonly<Record<'columns' | 'rows' | 'blockHeight' | 'cardWidth' | 'cardHeight', number>>;

export interface Grid {
  readonly area: Box;
  readonly columns: number;
  readonly rows: number;
  /** From one column to the next. */
  readonly pitch: number;
  readonly block: Size;
}

export interface TreeBoard extends Board {
  readonly grid: Grid;
  /** How far the longest link reaches below the cards. */
  readonly arcDepth: number;
}

/** The room for the names at a block: above the first row, and below the others. */
export const TAG_HEIGHT = 44;
export const ROW_GAP = 14;
export const NOTE_WIDTH = 64;
export const COLUMN_GAP = 22;
const PITCH = { least: 99, most: 150 };
const EDGE = 6;
/** A larger tree is folded rather than drawn smaller. */
const WANTED = { columns: 8, rows: 3 };
/** Neighbours that are this far apart have a straight link, with room for a label. */
const STRAIGHT_GAP = 110;
const ARC_ROOM = { least: 52, perCard: 14, most: 110 };
const ARC_POINTS = 12;

export function layOutTree(needs: SpaceNeeds, size: Size, places: Places): TreeBoard {
  const base = layoutNeeds(needs);
  const largest = largestIn<TreeMeasures>(base);
  const needed = largestIn<TreeMeasures>(needs);
  const count = base.cards.size;
  const card = { width: largest('cardWidth') + 20, height: largest('cardHeight') + 12 };
  const arcRoom =
    size.width > size.height ? clamp(count * ARC_ROOM.perCard, ARC_ROOM.least, ARC_ROOM.most) : ARC_ROOM.most;
  const rowHeight = largest('blockHeight') + TAG_HEIGHT;
  const heightFor = (rows: number) => rows * rowHeight + ROW_GAP + 2 * EDGE + card.height + arcRoom;
  // Any fault may cause a fork, which takes a second row.
  const wantedRows = clamp(largest('rows'), 2, WANTED.rows);
  const treeWidth = Math.min(largest('columns'), WANTED.columns) * PITCH.least + NOTE_WIDTH + 3 * EDGE;
  const fitting = Math.min(
    size.width / Math.max(treeWidth, count * (card.width + EDGE)),
    size.height / heightFor(wantedRows),
  );
  const longestName = Math.max(...[...base.cards.values()].map(({ name }) => name));
  const scale = Math.min(
    clamp(fitting, leastScale(size), LARGEST_SCALE),
    size.width / (count * (longestName + 3 * EDGE)),
    size.height / heightFor(Math.min(wantedRows, 2)),
  );
  const frame = { x: 0, y: 0, width: size.width / scale, height: size.height / scale };
  const rows = clamp(
    Math.floor((frame.height + 1 - heightFor(0)) / rowHeight),
    1,
    Math.max(wantedRows, largest('rows')),
  );
  const spare = (frame.height - heightFor(rows)) / 3;
  const across = frame.width - 2 * EDGE - NOTE_WIDTH;
  const columns = Math.max(1, Math.min(needed('columns'), Math.floor(across / PITCH.least)));
  const pitch = clamp(across / columns, PITCH.least, PITCH.most);
  const width = columns * pitch + NOTE_WIDTH;
  const area = { x: (frame.width - width) / 2, y: EDGE + spare, width, height: rows * rowHeight + ROW_GAP };
  const row = cardBoxes([...base.cards.keys()], card, frame.width, area.y + area.height + EDGE + spare);
  const boxes = assignBoxes(row, needs, places, { frame, fixed: [area], sizesOf: () => [card] });
  const grid = { area, columns, rows, pitch, block: { width: pitch - COLUMN_GAP, height: largest('blockHeight') } };
  const arcDepth = arcRoom - 16;
  const routes = new Map(routesOf(needs, row, arcDepth));
  for (const [key, pair] of needs.pairs) {
    const route = [pair.a, pair.b].some((id) => boxes.get(id) !== row.get(id)) && freeRoute(pair, boxes, frame);
    if (route) routes.set(key, route);
  }
  return { needs, scale, frame, grid, arcDepth, boxes, cards: new Map(), routes };
}

function cardBoxes(ids: readonly string[], card: Size, across: number, y: number): ReadonlyMap<string, Box> {
  const width = Math.min(card.width, (across - EDGE) / ids.length - EDGE);
  // The margin has room for a sign on the last card's corner.
  const pitch = clamp(
    (across - 4 * EDGE - width) / Math.max(1, ids.length - 1),
    width + EDGE,
    width + 1.7 * STRAIGHT_GAP,
  );
  const left = (across - width - (ids.length - 1) * pitch) / 2;
  return new Map(ids.map((id, index) => [id, { x: left + index * pitch, y, width, height: card.height }]));
}

function routesOf(needs: SpaceNeeds, boxes: ReadonlyMap<string, Box>, deepest: number): ReadonlyMap<string, Route> {
  const ids = [...boxes.keys()];
  const routes = new Map<string, Route>();
  for (const [key, pair] of needs.pairs) {
    const [a = '', b = ''] = ids.filter((id) => id === pair.a || id === pair.b);
    const left = boxes.get(a);
    const right = boxes.get(b);
    if (left === undefined || right === undefined) continue;
    const span = ids.indexOf(b) - ids.indexOf(a);
    const waypoints =
      span === 1 && right.x - left.x - left.width >= STRAIGHT_GAP
        ? [left.x + left.width, right.x].map((x) => ({ x, y: centreOf(left).y, aside: { x: 0, y: -13 } }))
        : arc(left, right, span / (ids.length - 1), deepest);
    routes.set(key, { ...pair, a, b, waypoints, lanes: 1 });
  }
  return routes;
}

/** Half an ellipse. `reach` is 1 for the outermost cards; a shorter arc is flatter, and lies inside the longer ones. */
function arc(left: Box, right: Box, reach: number, deepest: number): readonly Waypoint[] {
  const inset = left.width * (0.4 - 0.3 * reach);
  const radius = (right.x - left.x) / 2 - inset;
  const middle = centreOf(left).x + inset + radius;
  return Array.from({ length: ARC_POINTS + 1 }, (_, index) => {
    const [sin, cos] = sinCos(index / ARC_POINTS / 2);
    const y = left.y + left.height + 2 + sin * deepest * (0.3 + 0.7 * reach);
    return { x: middle - cos * radius, y, aside: { x: 7 * cos, y: -7 * sin } };
  });
}
