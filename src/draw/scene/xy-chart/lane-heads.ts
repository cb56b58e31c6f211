/** What stands at the left of a chart's lanes: a tile at each process's first lane, and otherwise the lane's name. */
import { clamp } from '../../../core/base/geometry.ts';
import { type Shape, text } from '../../shapes.ts';
import { type Font, fitted, textWidth } from '../../text.ts';
import type { Content } from '../input/content.ts';
import type { Largest } from '../needs/space-needs.ts';
import type { Picture } from '../picture.ts';
import type { DrawnPanel, Fonts, Panel } from './panel.ts';
import type { ChartMeasures } from './scale.ts';
import { shareOfLane } from './shared-lanes.ts';
import { drawTile } from './tiles.ts';

/** Between a head and its lane, px. */
const GAP = 7;
const PADDING = { tile: 13, name: 2 };
const TALLEST_TILE_EMS = 3;

export interface ChartFonts extends Fonts {
  /** Of a process. */
  readonly name: Font;
}

interface HeadOptions {
  readonly fonts: ChartFonts;
  /** Replaces ids with names. */
  readonly say: (words: string) => string;
}

export function laneHeadWidth(
  lane: string,
  { fonts, say, largest, isTile }: HeadOptions & { readonly largest: Largest<ChartMeasures>; readonly isTile: boolean },
): number {
  const words = Math.max(textWidth(say(lane), fonts.name), largest(`roleWidth ${lane}`) * fonts.name.size);
  return words + (GAP + (isTile ? PADDING.tile : PADDING.name));
}

export function drawLaneHeads(
  panels: readonly (Panel & DrawnPanel)[],
  cards: Content['cards'],
  { fonts, say }: HeadOptions,
): { readonly tiles: Picture['cards']; readonly labels: readonly Shape[] } {
  const undrawn = new Map(cards.map((card) => [card.id, card]));
  const tiles = [];
  const labels = [];
  for (const { chart, box, left, laneHeight, place, shared } of panels) {
    const width = left - GAP;
    const lanesPerName = Math.ceil((fonts.axis.size + 0.1) / laneHeight);
    for (const [index, lane] of (chart.lanes ?? []).entries()) {
      const { y } = place([0, index]);
      const height = clamp(laneHeight * shareOfLane(index, shared) - 2, 1, TALLEST_TILE_EMS * fonts.name.size);
      const card = undrawn.get(lane);
      undrawn.delete(lane);
      if (card) tiles.push(drawTile(card, { x: box.x, y: y - height / 2, width, height }, fonts.name));
      else if (index % lanesPerName === 0)
        labels.push(text(fitted(say(lane), fonts.axis, width), { x: box.x + width, y }, fonts.axis, 'muted', 'end'));
    }
  }
  return { tiles, labels };
}
