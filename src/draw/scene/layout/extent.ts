/** The size of an arrangement, and the scale at which it fits its box. */

import { type Box, boundsOf, boxAt, type Point, padded, type Size } from '../../../core/base/geometry.ts';
import type { SpaceNeeds } from '../needs/space-needs.ts';
import { GROUP_LABEL, groupPadding, halfPill, LANE, PILL, type Placement } from './arrangement.ts';
import type { CardSize } from './card-size.ts';

/** The bounding box of everything drawn. */
export function extentOf({ cards, routes, circle }: Placement, needs: SpaceNeeds): Box {
  const padding = groupPadding(needs.groupDepth);
  const ofCards = [...cards].map(([id, { reserved }]) => {
    if (needs.cards.get(id)?.isGrouped !== true) return reserved;
    const framed = padded(reserved, padding);
    return { ...framed, y: framed.y - GROUP_LABEL, height: framed.height + GROUP_LABEL };
  });
  const around = ({ x, y }: Point, radius: number) => padded({ x, y, width: 0, height: 0 }, radius);
  // A single picture does not draw a detour that carries nothing.
  const drawn = [...routes.values()].filter(({ words }) => words > 0 || !needs.isOfOneMoment);
  const bends = drawn.flatMap((route) =>
    route.waypoints
      .slice(1, -1)
      .map((point) =>
        boxAt(point, { width: 2 * halfPill(route) + LANE, height: route.words > 30 ? 3.4 * PILL.height : LANE }),
      ),
  );
  const bounds = boundsOf([
    ...ofCards,
    ...bends,
    ...(circle === undefined ? [] : [around(circle, circle.radius + circle.margin)]),
  ]);
  return needs.isOfOneMoment ? padded(bounds, MARGIN) : bounds;
}

/** The margin around the drawing, px. A large picture has large cards, whose rings and tints need more. */
const MARGIN = 8;
const WIDE = { from: 900, margin: 14 };

export function scaleToFit(extent: Size, size: Size): number {
  const { width, height } = innerSize(size, 1);
  return Math.max(0.05, Math.min(width / extent.width, height / extent.height));
}

/** The size available inside the margins, in drawing units. */
export function innerSize(size: Size, scale: number): Size {
  const side = size.width >= WIDE.from ? WIDE.margin : MARGIN;
  return { width: (size.width - 2 * side) / scale, height: (size.height - 2 * MARGIN) / scale };
}

export function wholeSize({ width, height, noteHeight }: CardSize): Size {
  return { width, height: height + noteHeight };
}
