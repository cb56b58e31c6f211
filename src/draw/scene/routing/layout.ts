/** A large ring with a routing table on each side, or both below it in a narrow box. */

import { type Box, distance, type Size } from '../../../core/base/geometry.ts';
import type { Circle } from '../../../core/scene/scene.ts';
import type { Board } from '../elements/arrow.ts';
import { DOT_RADIUS, leastScale, type PlacedCircle } from '../layout/arrangement.ts';
import { sizeCards } from '../layout/card-size.ts';
import { chords, dotsOf } from '../layout/circle.ts';
import { largestIn, layoutNeeds, type SpaceNeeds } from '../needs/space-needs.ts';

export interface RoutingBoard extends Board {
  readonly circle: PlacedCircle;
  /** For the tables: the left one and the right one. */
  readonly tableBoxes: readonly Box[];
}

/** In px at scale 1. */
export type RoutingMeasures = { readonly tableWidth: number; readonly tableHeight: number };

const EDGE = 8;
/** Around the ring, for discs and the words beside them. */
const MARGIN = { x: 74, y: DOT_RADIUS + 10 };
const RADIUS = { usual: 170, least: 110 };
/** Processes that are not on the ring. Each gets a corner at the top. New clients take the lower corners, and then share all four. */
const MAX_OUTSIDE = 2;

/** undefined if the box is too small, or discs would touch or could not hold their names. */
export function layOutRouting(needs: SpaceNeeds, layout: Circle, size: Size): RoutingBoard | undefined {
  const largest = largestIn<RoutingMeasures>(layoutNeeds(needs));
  const table = { width: largest('tableWidth'), height: largest('tableHeight') };
  const isWide = size.width > 1.5 * size.height;
  const beside = 2 * (MARGIN.x + (isWide ? table.width + EDGE : 0));
  const below = isWide ? 0 : table.height + EDGE;
  const scale = Math.max(
    leastScale(size),
    Math.min(size.width / (2 * RADIUS.usual + beside), size.height / (2 * (RADIUS.usual + MARGIN.y) + below)),
  );
  const width = size.width / scale;
  const height = size.height / scale;
  const radius = Math.min(width - beside, height - below - 2 * MARGIN.y) / 2;
  const frame = { x: -width / 2, y: -(height - below) / 2, width, height };
  const dots = dotsOf(layout, [...needs.cards.keys()], radius);
  const outside = [...sizeCards(needs, { detail: 'name', widest: () => Infinity })].filter(([id]) => !dots.has(id));
  const isCrowded = [...dots].some(
    ([id, dot]) =>
      (layoutNeeds(needs).cards.get(id)?.name ?? 0) > 2 * DOT_RADIUS + 2 ||
      dots.values().some((other) => other !== dot && distance(dot, other) < 2 * DOT_RADIUS),
  );
  const isOverfull = outside.filter(([id]) => layoutNeeds(needs).cards.has(id)).length > MAX_OUTSIDE;
  if (isCrowded || radius < RADIUS.least || isOverfull || 2 * (table.width + EDGE) > width) return undefined;
  const reach = Math.min(width / 2 - EDGE, radius + MARGIN.x + table.width);
  const corners = outside.map(([id, card], index) => {
    const isRight = index % 2 === 0;
    const inset = EDGE + Math.floor(index / 4) * (card.height + EDGE / 2);
    const box = {
      x: isRight ? reach - card.width : -reach,
      y: index % 4 < 2 ? frame.y + inset : -frame.y - inset - card.height,
      width: card.width,
      height: card.height,
    };
    const port = { x: isRight ? box.x : box.x + box.width, y: box.y + box.height / 2 };
    return { id, size: card, box, reserved: box, port };
  });
  const ports = new Map(corners.map(({ id, port }) => [id, port]));
  const far = isWide ? reach : table.width + EDGE;
  const y = isWide ? EDGE - table.height / 2 : frame.y + height - below;
  return {
    needs,
    scale,
    frame,
    cards: new Map(corners.map((card) => [card.id, card])),
    boxes: new Map(corners.map(({ id, box }) => [id, box])),
    routes: chords(dots, ports, needs),
    circle: { x: 0, y: 0, radius, margin: MARGIN.y, dots, ports },
    tableBoxes: [-far, far - table.width].map((x) => ({ x, y, ...table })),
  };
}
