/** The search for a label's place. Each figure proposes places, and says what it costs to cover something there. */
import { distance, type Point, type Size } from '../core/base/geometry.ts';
import { pointOn, type Track } from './track.ts';

/**
 * The place with the least `cost` plus `penalty` below `limit`, with that sum as its cost. The first wins a tie. A
 * penalty of Infinity forbids a place. It is computed only for places that can still win, since it is the slow part.
 */
export function cheapestPlace<Place extends { readonly cost: number }>(
  places: readonly Place[],
  penalty: (place: Place) => number,
  limit = Infinity,
): Place | undefined {
  let best: Place | undefined;
  for (const place of places) {
    const least = best?.cost ?? limit;
    const cost = place.cost < least ? place.cost + penalty(place) : Infinity;
    if (cost < least) best = { ...place, cost };
  }
  return best;
}

/** A point of a track, the unit normal there, and how far along it a label's centre must be to keep `gap` clear. */
export function besideTrack(
  track: Track,
  share: number,
  size: Size,
  gap: number,
): { readonly at: Point; readonly normal: Point; readonly far: number } {
  const at = pointOn(track, share);
  const next = pointOn(track, share + 0.02);
  const length = distance(at, next) || 1;
  const normal = { x: (next.y - at.y) / length, y: (at.x - next.x) / length };
  return { at, normal, far: (Math.abs(normal.x) * size.width + Math.abs(normal.y) * size.height) / 2 + gap };
}
