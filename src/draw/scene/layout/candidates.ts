/** Generates candidate arrangements: the layout that the scene asks for, and variants that may fit a smaller figure. */

import type { Size } from '../../../core/base/geometry.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import type { Circle, Tiers } from '../../../core/scene/scene.ts';
import { pairKey, type SpaceNeeds } from '../needs/space-needs.ts';
import { LARGEST_SCALE, type Placement } from './arrangement.ts';
import { type CardDetail, sizeCards } from './card-size.ts';
import { CIRCLE_VARIANTS, placeCircle, RADII } from './circle.ts';
import { innerSize } from './extent.ts';
import { placeRing } from './ring.ts';
import { placeTiers } from './tiers.ts';

export interface Candidate {
  /** A score factor, 1 for the requested layout. A variant must make up for a lower factor with larger text. */
  readonly preference: number;
  /** `spare` is extra space to distribute among the gaps. */
  readonly place: (spare?: Size) => Placement;
}

/** Widths at which cards break their lines. */
const WIDTHS = [Infinity, 205, 175, 145, 115];
const STACK_WIDTHS = [720, 600, 480, 380, 300];
const PREFERENCES = {
  turned: 0.8,
  turnedFixed: 0.25,
  folded: 0.7,
  tight: 0.85,
  pointerAround: 0.6,
  smallerCircle: 0.09,
  noRing: 0.55,
};

export function candidatesOf(needs: SpaceNeeds, detail: CardDetail, size: Size, least: number): readonly Candidate[] {
  const { layout } = needs;
  if (layout === 'stack' && detail !== 'name')
    return [...stacks(needs, detail), ...stacksBelowClients(needs, detail, size)];
  if (typeof layout === 'string') return rings(needs, detail, size, least);
  if ('circle' in layout) return circles(needs, layout, detail);
  const isColumns = 'columns' in layout;
  return tiers(needs, withLeftOut(isColumns ? layout.columns : layout.rows, needs), isColumns, detail, size);
}

function idsOf({ cards }: SpaceNeeds, areClients: boolean): readonly ProcessId[] {
  return [...cards].flatMap(([id, { isClient }]) => (isClient === areClients ? [id] : []));
}

/** Clients that the layout leaves out come first, other processes last. */
function withLeftOut(given: Tiers, needs: SpaceNeeds): Tiers {
  const placed = new Set<ProcessId>();
  const lines = given.map((line) => line.filter((id) => needs.cards.has(id) && !placed.has(id) && placed.add(id)));
  const leftOut = (areClients: boolean) => idsOf(needs, areClients).filter((id) => !placed.has(id));
  return [leftOut(true), ...lines, leftOut(false)].filter((line) => line.length > 0);
}

function tiers(
  needs: SpaceNeeds,
  lines: Tiers,
  asColumns: boolean,
  detail: CardDetail,
  size: Size,
): readonly Candidate[] {
  const hasPointers = lines.some((line) =>
    line.some((id, index) => needs.pairs.get(pairKey(id, line[index + 1] ?? id))?.hasPointer),
  );
  const { layout } = needs;
  const turned =
    typeof layout !== 'string' && 'fixed' in layout && layout.fixed ? PREFERENCES.turnedFixed : PREFERENCES.turned;
  const tight = PREFERENCES.tight * (hasPointers ? PREFERENCES.pointerAround : 1);
  const columns = (of: Tiers, preference: number) =>
    WIDTHS.flatMap((widest) => {
      const sizes = sizeCards(needs, { detail, widest: () => widest, alike: of });
      return eitherSpacing({ tiers: of, sizes, isColumns: true }, needs, preference, tight);
    });
  const rows = [Infinity, ...[1.8, 1.2, 0.95, 0.8].map((scale) => innerSize(size, scale).width)].flatMap((width) => {
    const widest = (id: ProcessId) => width / (lines.find((line) => line.includes(id))?.length ?? 1) - 12;
    const plan = { tiers: lines, sizes: sizeCards(needs, { detail, widest }), isColumns: false };
    return eitherSpacing(plan, needs, asColumns ? turned : 1, tight);
  });
  const [first = [], middle = [], last = []] = lines;
  // The outer two of three lines share one column.
  const folded = lines.length === 3 ? columns([[...first, ...last], middle], Math.min(turned, PREFERENCES.folded)) : [];
  return [...columns(lines, asColumns ? 1 : turned), ...rows, ...folded];
}

type Plan = Omit<Parameters<typeof placeTiers>[0], 'isTight'>;

function eitherSpacing(plan: Plan, needs: SpaceNeeds, preference: number, tight: number): readonly Candidate[] {
  return [false, true].map((isTight) => ({
    preference: preference * (isTight ? tight : 1),
    place: (spare) => placeTiers({ ...plan, isTight }, needs, spare),
  }));
}

/** Puts the clients left of the stack or above it. Long rows show as many cells as fit. */
function stacks(needs: SpaceNeeds, detail: CardDetail): readonly Candidate[] {
  const servers = idsOf(needs, false);
  const clients = idsOf(needs, true);
  const ways = clients.length === 0 ? [[servers]] : [[clients, servers], [[...clients, ...servers]]];
  return STACK_WIDTHS.flatMap((widest, step) => {
    const sizes = sizeCards(needs, {
      detail,
      widest: () => widest,
      wide: detail === 'full' || detail === 'plain' ? servers : [],
    });
    return ways.flatMap((lines, way) =>
      eitherSpacing({ tiers: lines, sizes, isColumns: true }, needs, 1 - 0.06 * step - 0.15 * way, 0.95),
    );
  });
}

/** For a phone: the clients share one row above the stack. */
function stacksBelowClients(needs: SpaceNeeds, detail: CardDetail, size: Size): readonly Candidate[] {
  const servers = idsOf(needs, false);
  const clients = idsOf(needs, true);
  if (clients.length < 2 || (detail !== 'full' && detail !== 'plain')) return [];
  const { width } = innerSize(size, 0.8);
  const widest = (id: ProcessId) => (clients.includes(id) ? width / clients.length - 12 : width);
  const sizes = sizeCards(needs, { detail, widest, wide: servers });
  const plan = { tiers: [clients, ...servers.map((id) => [id])], sizes, isColumns: false };
  return eitherSpacing(plan, needs, PREFERENCES.turned * PREFERENCES.folded, 0.95);
}

function rings(needs: SpaceNeeds, detail: CardDetail, size: Size, least: number): readonly Candidate[] {
  const ids = [...needs.cards.keys()];
  const found = (ids.length > 2 ? WIDTHS : []).flatMap((widest) => {
    const sizes = sizeCards(needs, { detail, widest: () => widest });
    for (let scale = LARGEST_SCALE; scale > (detail === 'name' ? 0.1 : least); scale *= 0.96) {
      const placement = placeRing(sizes, needs, innerSize(size, scale));
      if (placement !== undefined) return [{ preference: 1, place: () => placement }];
    }
    return [];
  });
  // Two facing columns, for two processes or if no ring fits. Clients are on the left.
  const halves = [ids.slice(ids.length / 2).reverse(), ids.slice(0, ids.length / 2)].filter((half) => half.length > 0);
  const facing = tiers(needs, idsOf(needs, true).length > 0 ? halves : halves.reverse(), true, detail, size);
  return [
    ...found,
    ...facing.map((one) => ({ ...one, preference: one.preference * (ids.length > 2 ? PREFERENCES.noRing : 1) })),
  ];
}

function circles(needs: SpaceNeeds, layout: Circle, detail: CardDetail): readonly Candidate[] {
  return WIDTHS.flatMap((widest) => {
    const sizes = sizeCards(needs, { detail, widest: () => widest });
    return RADII.flatMap((radius, step) =>
      CIRCLE_VARIANTS.map((variant) => ({
        preference: 1 - PREFERENCES.smallerCircle * step,
        place: () => placeCircle(layout, sizes, needs, { variant, radius }),
      })),
    );
  });
}
