/** Added clients do not make a chart taller: all clients share the height of the original client lanes. */

import { clamp } from '../../../core/base/geometry.ts';
import type { TileRoom } from './tiles.ts';

/** Each lane from `first` to `last` has `share` times the normal height. */
export interface SharedLanes {
  readonly first: number;
  readonly last: number;
  readonly share: number;
}

export function sharedLanes(lanes: readonly string[], { clients, newClients }: TileRoom): SharedLanes | undefined {
  const first = lanes.findIndex((id) => clients.includes(id));
  const last = lanes.findLastIndex((id) => clients.includes(id));
  const count = last - first + 1;
  const added = lanes.filter((id) => newClients.includes(id)).length;
  return added === 0 || added === count ? undefined : { first, last, share: (count - added) / count };
}

/** Converts a position on the lane axis to units of normal lane heights, allowing for the shrunken lanes. */
export function inUsualLanes(value: number, shared: SharedLanes | undefined): number {
  if (shared === undefined) return value;
  const { first, last, share } = shared;
  return value - (1 - share) * clamp(value - first + 0.5, 0, last - first + 1);
}

export function shareOfLane(index: number, shared: SharedLanes | undefined): number {
  return inUsualLanes(index + 0.5, shared) - inUsualLanes(index - 0.5, shared);
}
