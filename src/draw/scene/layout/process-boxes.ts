/** Assigns each process a box. Dragged, new and grown processes take free space, and move nobody. */

import { least, range } from 'd3';
import {
  type Box,
  between,
  boundsOf,
  boxAt,
  centreOf,
  clamp,
  contains,
  distance,
  overlaps,
  type Point,
  padded,
  type Size,
} from '../../../core/base/geometry.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import { lettersOf } from '../../../core/sim/display-name.ts';
import { passesThrough } from '../../track.ts';
import { layoutNeeds, type SpaceNeeds } from '../needs/space-needs.ts';
import { type Places, pointOfPlace } from './places.ts';

export type ProcessBoxes = ReadonlyMap<ProcessId, Box>;

interface Space {
  readonly frame: Box;
  /** What else no process may cover. */
  readonly fixed?: readonly Box[];
  /** What a new process also avoids. */
  readonly avoided?: readonly Box[];
  /** The links that a new process should not stand on. */
  readonly links?: readonly (readonly Point[])[];
  /** The sizes for a new process that cannot be as large as the others of its kind, the best first. */
  sizesOf(id: ProcessId): readonly Size[];
}

/** The least gap between two boxes, and the one that leaves room for an arrow. */
const GAP = { least: 4, forArrow: 48 };
const SEARCH_STEP = 8;
/** In px of distance from the wanted place: for each px that a gap lacks, each px of overlap, and each covered link. */
const COST = { narrow: 5, overlap: 1000, link: 200 };

/** The boxes of the processes: those of the layout, but with the dragged ones moved and the new ones added. */
export function assignBoxes(
  laidOut: ProcessBoxes,
  needs: SpaceNeeds,
  { chosen, servers }: Places,
  space: Space,
): ProcessBoxes {
  const { frame, fixed = [], avoided = [], links = [], sizesOf } = space;
  const boxes = new Map([...laidOut].filter(([id]) => needs.cards.has(id) && !chosen.has(id)));
  const add = (id: ProcessId, near: Point, gap: number, others: readonly Box[], lines: typeof links) => {
    const taken = [
      ...[...boxes.values()].map((box) => ({ box, gap })),
      ...[...fixed, ...others].map((box) => ({ box, gap: GAP.least })),
    ];
    const own = laidOut.get(id);
    const alike = [...laidOut].flatMap(([other, box]) => (lettersOf(other) === lettersOf(id) ? [box] : []));
    for (const size of own ? [own] : [...alike.slice(0, 1), ...sizesOf(id)]) {
      const box = freeBox(size, near, taken, lines, frame);
      boxes.set(id, box);
      if (!taken.some((other) => overlaps(box, other.box))) return;
    }
  };
  for (const [id, place] of chosen) if (needs.cards.has(id)) add(id, pointOfPlace(place, frame), GAP.least, [], []);
  const middle = centreOf(laidOut.size > 0 ? boundsOf([...laidOut.values()]) : frame);
  for (const id of needs.cards.keys()) {
    if (boxes.has(id) || !isNew(id, needs)) continue;
    const sibling = [...boxes.keys()].findLast((other) => lettersOf(other) === lettersOf(id));
    const beside = boxes.get(servers.get(id) ?? sibling ?? '');
    // On the outer side, it is in the way of no link and no wall.
    add(id, beside ? between(middle, centreOf(beside), 1.5) : frame, GAP.forArrow, avoided, links);
  }
  return boxes;
}

/** The room lacks it, or it is idle only there. */
function isNew(id: ProcessId, needs: SpaceNeeds): boolean {
  const [before, now] = [layoutNeeds(needs), needs].map(({ cards }) => cards.get(id));
  return before === undefined || (now?.isRelevant === true && (!before.isRelevant || before.isActive !== now.isActive));
}

interface Obstacle {
  readonly box: Box;
  /** The distance to keep from it, where there is room. */
  readonly gap: number;
}

function freeBox(
  { width, height }: Size,
  near: Point,
  taken: readonly Obstacle[],
  links: readonly (readonly Point[])[],
  frame: Box,
): Box {
  const inner = padded(frame, -GAP.least);
  const costOf = (box: Box) =>
    taken.reduce(
      (sum, other) => {
        const actual = gapBetween(box, other.box);
        return sum + COST.narrow * Math.max(0, other.gap - actual) + COST.overlap * Math.max(0, GAP.least - actual);
      },
      distance(centreOf(box), near) + COST.link * links.filter((points) => passesThrough(points, box)).length,
    );
  const wanted = inside(boxAt(near, { width, height }), inner);
  if (costOf(wanted) === distance(centreOf(wanted), near)) return wanted;
  const grid = range(inner.x, inner.x + inner.width - width, SEARCH_STEP).flatMap((x) =>
    range(inner.y, inner.y + inner.height - height, SEARCH_STEP).map((y) => ({ x, y, width, height })),
  );
  return least(grid, costOf) ?? wanted;
}

/** The box at a larger size, if there is room. It grows downwards and to both sides where it can. */
export function grownBox(
  assigned: Box,
  { width, height }: Size,
  others: readonly Box[],
  frame: Box,
  mayRise = false,
): Box | undefined {
  const fits = (box: Box) =>
    contains(padded(frame, -1), box) &&
    // It leaves half of a narrow gap to the arrows.
    others.every((other) => gapBetween(box, other) >= Math.min(GAP.forArrow, gapBetween(assigned, other) / 2));
  const tops = mayRise ? [assigned.y, assigned.y + assigned.height - height] : [assigned.y];
  return tops
    .flatMap((y) =>
      [0.5, 0, 1].map((share) => ({ x: assigned.x - share * (width - assigned.width), y, width, height })),
    )
    .find(fits);
}

export function othersThan(id: ProcessId, boxes: ProcessBoxes): readonly Box[] {
  return [...boxes].flatMap(([other, box]) => (other === id ? [] : [box]));
}

/** Negative if they overlap. */
function gapBetween(a: Box, b: Box): number {
  return Math.max(a.x - b.x - b.width, b.x - a.x - a.width, a.y - b.y - b.height, b.y - a.y - a.height);
}

function inside(box: Box, { x, y, width, height }: Box): Box {
  return { ...box, x: clamp(box.x, x, x + width - box.width), y: clamp(box.y, y, y + height - box.height) };
}
