/** Cards on an ellipse, the first at the top, with straight links where no card is in the way. */

import { sinCos } from '../../../core/base/elementary.ts';
import {
  asideOf,
  between,
  boundsOf,
  boxAt,
  centreOf,
  crosses,
  distanceToBox,
  padded,
  type Size,
} from '../../../core/base/geometry.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import { pairKey, type SpaceNeeds } from '../needs/space-needs.ts';
import {
  GROUP_LABEL,
  groupPadding,
  LANE,
  PILL,
  type PlacedCard,
  type Placement,
  type Route,
  type Waypoint,
  WIDEST_WORDS,
} from './arrangement.ts';
import type { CardSize } from './card-size.ts';
import { wholeSize } from './extent.ts';
import { exitPoint } from './free-route.ts';

/** A flatter ellipse no longer reads as a ring. */
const MAX_ASPECT_RATIO = 2.6;

/** Places a ring that fills `area`. Returns undefined if the cards would be too close together. */
export function placeRing(
  sizes: ReadonlyMap<ProcessId, CardSize>,
  needs: SpaceNeeds,
  area: Size,
): Placement | undefined {
  const wholes = [...sizes.values()].map(wholeSize);
  const frames = needs.groupDepth === 0 ? 0 : 2 * groupPadding(needs.groupDepth) + GROUP_LABEL;
  const free = {
    width: area.width - frames - Math.max(...wholes.map(({ width }) => width)),
    height: area.height - frames - Math.max(...wholes.map(({ height }) => height)),
  };
  if (free.width <= 0 || free.height <= 0) return undefined;
  const unit = wholes
    .map((_, index) => sinCos(index / sizes.size))
    .map(([sin, cos]) => ({ x: sin, y: -cos, width: 0, height: 0 }));
  const bounds = boundsOf(unit);
  const across = Math.min(free.width, free.height * MAX_ASPECT_RATIO) / bounds.width;
  const down = Math.min(free.height, free.width * MAX_ASPECT_RATIO) / bounds.height;
  const cards = new Map(
    [...sizes].map(([id, size], index): [ProcessId, PlacedCard] => {
      const { x = 0, y = 0 } = unit[index] ?? {};
      const reserved = boxAt({ x: x * across, y: y * down }, wholeSize(size));
      return [id, { size, reserved, box: { ...reserved, height: size.height } }];
    }),
  );
  if (isCrowded(cards, needs, frames)) return undefined;
  const routes = new Map<string, Route>();
  for (const [key, pair] of needs.pairs) {
    const a = cards.get(pair.a);
    const b = cards.get(pair.b);
    const waypoints = a && b && chord(a, b, [...cards.values()], pair.hasPointer);
    if (waypoints === undefined) return undefined;
    routes.set(key, { ...pair, waypoints, lanes: 1 });
  }
  return { cards, routes };
}

function isCrowded(cards: Placement['cards'], needs: SpaceNeeds, frames: number): boolean {
  const all = [...cards];
  return all.some(([id, { reserved: a, size }], index) =>
    all.slice(index + 1).some(([other, { reserved: b }]) => {
      const pair = needs.pairs.get(pairKey(id, other));
      const talks = size.detail !== 'name' && pair !== undefined;
      const sideways = talks ? Math.min(pair.words, WIDEST_WORDS) + 2 * PILL.padding + 24 : LANE + frames / 2;
      const upright = talks ? 2 * PILL.height + 4 : LANE + frames / 2;
      return (
        Math.max(a.x - b.x - b.width, b.x - a.x - a.width) < sideways &&
        Math.max(a.y - b.y - b.height, b.y - a.y - a.height) < upright
      );
    }),
  );
}

/** A route between two cards, bent towards the ring's centre just enough to avoid all other cards. */
function chord(
  a: PlacedCard,
  b: PlacedCard,
  all: readonly PlacedCard[],
  hasPointer: boolean,
): readonly Waypoint[] | undefined {
  const start = centreOf(a.box);
  const end = centreOf(b.box);
  const wanted = a.size.detail === 'name' ? LANE / 3 : hasPointer ? 1.4 * LANE : 0.6 * LANE;
  const half = Math.min(wanted, a.box.height / 2 - 6, b.box.height / 2 - 6);
  const others = all.filter((card) => card !== a && card !== b).map(({ reserved }) => padded(reserved, half + 3));
  for (const pull of [0, 0.2, 0.4, 0.7, 1]) {
    const bend = between(between(start, end, 0.5), { x: 0, y: 0 }, pull);
    if (others.some((box) => distanceToBox(bend, box) === 0 || crosses(box, start, bend) || crosses(box, bend, end)))
      continue;
    const first = exitPoint(a, bend, half);
    const last = exitPoint(b, bend, half);
    const aside = asideOf(start, end, half);
    return (pull === 0 ? [first, last] : [first, bend, last]).map((point) => ({ ...point, aside }));
  }
  return undefined;
}
