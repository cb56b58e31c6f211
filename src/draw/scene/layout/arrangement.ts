/** Types and measurements of a card layout: card positions and link routes, fixed for a whole run. */

import type { Box, Point, Size } from '../../../core/base/geometry.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import { FONTS, textFloor } from '../../text.ts';
import type { PairNeeds, SpaceNeeds } from '../needs/space-needs.ts';
import type { CardSize } from './card-size.ts';

export interface Placement {
  readonly cards: ReadonlyMap<ProcessId, PlacedCard>;
  /** By `pairKey`. */
  readonly routes: ReadonlyMap<string, Route>;
  /** The routes of these pairs if there were no others. */
  readonly reroute?: (pairs: readonly PairNeeds[]) => ReadonlyMap<string, Route>;
  /** Present only for a hash ring. */
  readonly circle?: PlacedCircle;
}

export interface PlacedCircle extends Point {
  readonly radius: number;
  /** The margin around the circle, for dots and point labels. */
  readonly margin: number;
  /** The point on the circle at which each process's links end. */
  readonly dots: ReadonlyMap<ProcessId, Point>;
  /** For each card, the middle of the edge that faces the circle. */
  readonly ports: ReadonlyMap<ProcessId, Point>;
}

export interface Arrangement extends Placement {
  readonly needs: SpaceNeeds;
  /** Pixels for each unit of the drawing. */
  readonly scale: number;
  /** The visible area without the legend, in drawing units. */
  readonly frame: Box;
  /** The legend strip below the frame: its height in pixels, and pixels per unit. */
  readonly key?: { readonly height: number; readonly scale: number };
}

export interface PlacedCard {
  readonly size: CardSize;
  /** The card without its note. */
  readonly box: Box;
  /** The space reserved for the card over the whole run. Routes end at its edge. */
  readonly reserved: Box;
  /** The card and its note in the room. */
  readonly assigned?: Box;
}

/** From `a` to `b`. */
export interface Route extends PairNeeds {
  readonly waypoints: readonly Waypoint[];
  /** The number of parallel arrows in each direction. */
  readonly lanes: 1 | 2;
}

export interface Waypoint extends Point {
  /** The offset to the first lane from `a` to `b`. The reverse lane has the opposite offset. */
  readonly aside: Point;
}

/** The minimum scale. Cards drop content instead of shrinking further. */
export function leastScale(size: Size): number {
  return textFloor(size) / FONTS.label.size;
}

export const LARGEST_SCALE = 1.6;
/** Between a card and the first frame around it, and from one frame to the next. */
const GROUP_PADDING = { first: 7, next: 6 };
/** The height of a group's label above its frame. */
export const GROUP_LABEL = 19;
export const PILL = { height: 22, padding: 9 };
/** The maximum width reserved for a label between two cards. */
export const WIDEST_WORDS = 190;
/** The preferred distance from a link's centre line to each lane. */
export const LANE = 13;

export function groupPadding(depth: number): number {
  return depth === 0 ? 0 : GROUP_PADDING.first + (depth - 1) * GROUP_PADDING.next;
}

/** Half a pill's width: the clearance needed on each side of a detour around cards. */
export function halfPill({ words }: PairNeeds): number {
  return words === 0 ? 0 : Math.min(words, WIDEST_WORDS * 0.7) / 2 + PILL.padding;
}

/** The radius of a dot on a hash ring. */
export const DOT_RADIUS = 18;
