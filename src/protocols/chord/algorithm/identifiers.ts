/** The circle of identifiers, on which nodes and keys have their places. */

import { numberOf, type ProcessId } from '../../toolkit.ts';

export const MAX_BITS = 16;
/** The clockwise order of places is the same on every circle that holds them, so comparisons use the largest. */
const MAX_SIZE = sizeOf(MAX_BITS);

export function sizeOf(bits: number): number {
  return 1 << bits;
}

/** A node's identifier is the number in its name. It stands for the hash of its address. */
export function placeOf(node: ProcessId): number {
  return numberOf(node);
}

/** The way clockwise, from 1 to `MAX_SIZE`. Only for comparisons. */
function distance(from: number, to: number): number {
  return (to - from + MAX_SIZE) % MAX_SIZE || MAX_SIZE;
}

/** Whether `at` is in (from, to), clockwise. Equal ends mean once around. */
export function isBetween(from: ProcessId, at: ProcessId, to: number): boolean {
  return distance(placeOf(from), placeOf(at)) < distance(placeOf(from), to);
}

/** The nodes in clockwise order after a place. One at that place comes last. */
export function clockwiseFrom(place: number, nodes: readonly ProcessId[]): readonly ProcessId[] {
  return nodes.toSorted((a, b) => distance(place, placeOf(a)) - distance(place, placeOf(b)));
}

/** Chord §IV-B: the first node at the key or after it. */
export function ownerOf(key: number, nodes: readonly ProcessId[]): ProcessId | undefined {
  return clockwiseFrom((key + MAX_SIZE - 1) % MAX_SIZE, nodes)[0];
}

/** Finger `index` points to the owner of this key. Finger 0 is the successor. */
export function fingerStart(node: ProcessId, index: number, bits: number): number {
  return (placeOf(node) + (1 << index)) % sizeOf(bits);
}

/** Each further node splits a long arc. The first ten are the ring of the paper. */
const USUAL_PLACES = [8, 42, 21, 56, 32, 48, 14, 1, 38, 51, 26, 60, 4, 17, 45, 35];

export function usualNames(count: number): readonly ProcessId[] {
  return USUAL_PLACES.slice(0, count)
    .sort((a, b) => a - b)
    .map((place) => `N${place}`);
}

export function checkNames(nodes: readonly ProcessId[]): string | undefined {
  const places = nodes.map(placeOf);
  const wrong = nodes.find((node, index) => !(placeOf(node) < MAX_SIZE) || places.indexOf(placeOf(node)) < index);
  return wrong && `${wrong} has no place of its own: each name must end in another number below 2^bits, as in N8,N42`;
}
