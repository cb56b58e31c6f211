/** Which server owns which hash. Every process computes this from the list of members alone. */
import { hash, type ProcessId } from '../../toolkit.ts';

/** As many hashes as a circle has degrees. Real systems have 2³² or more. */
export const SIZE = 360;
export const HASHES = Array.from({ length: SIZE }, (_, index) => index);

/** The keys that the store begins with. They are chosen to lie evenly around the ring, as many keys would. */
export const FIRST_KEYS = ['car', 'bun', 'cod', 'yak', 'bee', 'eel', 'pie', 'fox', 'jay', 'ray', 'emu', 'map'];
export const FIRST_VALUE = 'old';

/** What all processes agree on for the whole run. */
export interface Placement {
  readonly rule: 'ring' | 'mod';
  readonly virtualNodes: number;
  readonly seed: number;
}

export function hashOf(key: string): number {
  return hash(0, key) % SIZE;
}

/** A server's positions on the ring are hashes of its name. The seed stands for other names. */
export function positionsOf({ virtualNodes, seed }: Placement, server: ProcessId): readonly number[] {
  return Array.from({ length: virtualNodes }, (_, index) => hash(seed, `${server}/${index}`) % SIZE);
}

/** Gives the owner of a hash. `members` is in the order of the scenario, which decides between equal positions. */
export function ownerAmong(placement: Placement, members: readonly ProcessId[]): (hash: number) => ProcessId {
  if (placement.rule === 'mod') return (at) => members[at % members.length] ?? '';
  // Dynamo §4.2: the first position clockwise.
  const ring = members
    .flatMap((server) => positionsOf(placement, server).map((position) => ({ server, position })))
    .sort((a, b) => a.position - b.position);
  return (at) => (ring.find(({ position }) => position >= at) ?? ring[0])?.server ?? '';
}

/** A change of members. Epochs count the changes. */
export type Change = {
  readonly epoch: number;
  readonly before: readonly ProcessId[];
  readonly after: readonly ProcessId[];
};

export interface Move {
  readonly hash: number;
  readonly from: ProcessId;
  readonly to: ProcessId;
}

/** The hashes that get another owner. */
export function movesOf(placement: Placement, { before, after }: Change): readonly Move[] {
  const [oldOwner, newOwner] = [ownerAmong(placement, before), ownerAmong(placement, after)];
  return HASHES.map((at) => ({ hash: at, from: oldOwner(at), to: newOwner(at) })).filter(({ from, to }) => from !== to);
}

export function percentOf(hashes: number): string {
  return `${Math.round((100 * hashes) / SIZE)} %`;
}
