/** Cards in rows. Columns are rows with x and y exchanged. */

import { present } from '../../../core/base/assert.ts';
import { type Box, centreOf, clamp, type Point, type Size } from '../../../core/base/geometry.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import type { Tiers } from '../../../core/scene/scene.ts';
import { type PairNeeds, pairKey, type SpaceNeeds } from '../needs/space-needs.ts';
import { GROUP_LABEL, groupPadding, PILL, type PlacedCard, type Placement, WIDEST_WORDS } from './arrangement.ts';
import type { CardSize } from './card-size.ts';
import { wholeSize } from './extent.ts';
import { spread } from './spread.ts';
import { routeTiers, type TierCard } from './tier-routes.ts';

export interface TierPlan {
  readonly tiers: Tiers;
  readonly sizes: ReadonlyMap<ProcessId, CardSize>;
  readonly isColumns: boolean;
  /** Neighbours are packed closely, and their messages take a detour. */
  readonly isTight: boolean;
}

/** The gap between cards that exchange no messages. */
const MIN_GAP = 12;
/** The length that an arrow needs in addition to its label. */
const ARROW = { sideways: 10, upright: 30 };
/** How much a gap may grow where there is room to spare. */
const GROWTH = { sideways: 110, upright: 110 };

/** `spare` is extra width and height to distribute among the gaps. */
export function placeTiers(plan: TierPlan, needs: SpaceNeeds, spare: Size = { width: 0, height: 0 }): Placement {
  const { tiers, sizes, isColumns } = plan;
  const turn = <Value extends Partial<Box>>(value: Value) => (isColumns ? transposed(value) : value);
  const sizeOf = (id: ProcessId) => turn(wholeSize(sizes.get(id) as CardSize)); // every process has one
  const [growAlong, growAcross] = isColumns ? [GROWTH.upright, GROWTH.sideways] : [GROWTH.sideways, GROWTH.upright];
  const lines = tiers.map((ids) =>
    ids.map((id, index) => ({ id, length: sizeOf(id).width, gap: gapAlong(plan, needs, ids[index - 1], id) })),
  );
  const lengths = lines.map((line) => line.reduce((sum, { length, gap }) => sum + length + gap, 0));
  const extent = Math.max(...lengths) + turn(spare).width;
  const talksWithin = tiers.map((ids) => ids.some((id, index) => needs.pairs.has(pairKey(id, ids[index + 1] ?? id))));
  const grown = lines.map((line, index) => {
    // If only other rows have links within them, keep this row compact, so that its cards stay near their partners.
    if (!isColumns && !talksWithin[index] && talksWithin.includes(true)) return line;
    const more = Math.min(growAlong, (extent - present(lengths[index], 'row length')) / Math.max(1, line.length - 1));
    return line.map((one) => ({ ...one, gap: one.gap + more }));
  });
  const starts = alignLines(grown, extent, needs);
  const moreAcross = Math.min(growAcross, turn(spare).height / Math.max(1, tiers.length - 1));
  const cards = new Map<ProcessId, PlacedCard>();
  let y = 0;
  const tierCards = tiers.map((ids, index) => {
    if (index > 0) y += gapAcross(plan, needs, index) + moreAcross;
    const [top, height] = [y, Math.max(...ids.map((id) => sizeOf(id).height))];
    y += height;
    return ids.map((id): TierCard => {
      const size = sizes.get(id) as CardSize; // as above
      const reserved = turn({ x: present(starts.get(id), 'card position'), y: top, width: sizeOf(id).width, height });
      const box = {
        x: reserved.x + (reserved.width - size.width) / 2,
        y: reserved.y,
        width: size.width,
        height: size.height,
      };
      cards.set(id, { size, box, reserved });
      return { id, box: turn(box), reserved: turn(reserved) };
    });
  });
  const reroute = (pairs: readonly PairNeeds[]) => {
    const routes = routeTiers(tierCards, pairs, isColumns).map((route) => ({
      ...route,
      waypoints: route.waypoints.map((point) => ({
        ...turn<Point>({ x: point.x, y: point.y }),
        aside: turn(point.aside),
      })),
    }));
    return new Map(routes.map((route) => [pairKey(route.a, route.b), route]));
  };
  // Computed lazily, because most candidates are rejected on card sizes alone.
  let all: Placement['routes'] | undefined;
  return {
    cards,
    reroute,
    get routes() {
      all ??= reroute([...needs.pairs.values()]);
      return all;
    },
  };
}

export function transposed<Value extends Partial<Box>>(value: Value): Value {
  return { ...value, x: value.y, y: value.x, width: value.height, height: value.width };
}

function roomForWords(words: number, isSideways: boolean): number {
  return isSideways ? Math.min(words, WIDEST_WORDS) + 2 * PILL.padding + ARROW.sideways : PILL.height + ARROW.upright;
}

function gapAlong(
  { isColumns, isTight }: TierPlan,
  needs: SpaceNeeds,
  before: ProcessId | undefined,
  id: ProcessId,
): number {
  if (before === undefined) return 0;
  const [first, second] = [before, id].map((one) =>
    needs.cards.get(one)?.isGrouped ? groupPadding(needs.groupDepth) : 0,
  );
  const frames =
    Math.max(first ?? 0, second ?? 0) + (isColumns && second ? GROUP_LABEL : 0) + (first && second ? 6 : 0);
  const pair = needs.pairs.get(pairKey(before, id));
  const talks = !isTight && pair !== undefined && (pair.words > 0 || pair.hasPointer);
  return Math.max(MIN_GAP, frames + 4, talks ? roomForWords(pair.words, !isColumns) + frames / 2 : 0);
}

/** The gap before the row or column at `index`. */
function gapAcross({ tiers, isColumns }: TierPlan, needs: SpaceNeeds, index: number): number {
  const [before = [], after = []] = [tiers[index - 1], tiers[index]];
  const between = before.flatMap((a) => after.flatMap((b) => needs.pairs.get(pairKey(a, b)) ?? []));
  const words = Math.max(0, ...between.map((pair) => pair.words));
  const isGrouped = after.some((id) => needs.cards.get(id)?.isGrouped);
  const frames = isGrouped && !isColumns ? groupPadding(needs.groupDepth) + GROUP_LABEL / 2 : 0;
  // Arrows that fan out must be longer to keep their labels apart.
  const fan = isColumns ? 0 : clamp(between.length - 1, 0, 3) * 9;
  return roomForWords(words, isColumns) + frames + fan;
}

interface InLine {
  readonly id: ProcessId;
  readonly length: number;
  readonly gap: number;
}

/** Centres the row with the most links. Then works outwards, placing each card near those that it is linked to. */
function alignLines(
  lines: readonly (readonly InLine[])[],
  extent: number,
  needs: SpaceNeeds,
): ReadonlyMap<ProcessId, number> {
  const talk = (a: InLine, b: InLine) => needs.pairs.has(pairKey(a.id, b.id));
  const inFocus = new Set(needs.focuses.flat().map(({ from, to }) => pairKey(from, to)));
  const linksOf = (line: readonly InLine[]) => lines.flat().flatMap((b) => line.filter((a) => talk(a, b))).length;
  const scores = lines.map((line) => linksOf(line) + line.length / 100);
  const first = scores.indexOf(Math.max(...scores));
  const starts = new Map<ProcessId, number>();
  const middleOf = ({ id, length }: InLine) =>
    centreOf({ x: present(starts.get(id), 'card position'), y: 0, width: length, height: 0 }).x;
  for (const index of [...lines.keys()].sort((a, b) => Math.abs(a - first) - Math.abs(b - first))) {
    const line = lines[index] ?? [];
    const placed = index === first ? [] : (lines[index + Math.sign(first - index)] ?? []);
    const targets = line.map((one) => {
      const focusPartners = placed.filter((other) => inFocus.has(pairKey(one.id, other.id)));
      const partners =
        focusPartners.length > 0 && line.length > 1 ? focusPartners : placed.filter((other) => talk(one, other));
      const middle =
        partners.length === 0
          ? extent / 2
          : partners.reduce((sum, other) => sum + middleOf(other), 0) / partners.length;
      return { ...one, at: middle - one.length / 2, weight: partners.length || 0.001 };
    });
    for (const [place, start] of spread(targets, extent).entries()) starts.set(present(line[place], 'card').id, start);
  }
  return starts;
}
