/**
 * A Merkle tree over a replica's keys (DeCandia et al. 2007, §4.7), small enough to draw. Nodes are numbered as in a
 * heap: 1 is the root, and the children of n are 2n and 2n + 1. Only the leaves are stored.
 */
import { hash } from '../../toolkit.ts';
import type { Entry } from './entry.ts';

export type TreeHash = { readonly node: number; readonly hash: number };
/** The hashes of the leaves, from left to right. */
export type Tree = readonly number[];

export const ROOT = 1;
/** Also the number of the first leaf. */
const LEAVES = 4;
export const EMPTY_TREE: Tree = Array.from({ length: LEAVES }, () => 0);

export function isLeaf(node: number): boolean {
  return node >= LEAVES;
}

export function childrenOf(node: number): readonly number[] {
  return [2 * node, 2 * node + 1];
}

/** By the key's last character, so that the keys a, b, c and d lie under the leaves from left to right. */
export function leafOf(key: string): number {
  return LEAVES + (((key.codePointAt(key.length - 1) ?? 0) + LEAVES - 1) % LEAVES);
}

export function hashAt(tree: Tree, node: number): number {
  if (isLeaf(node)) return tree[node - LEAVES] ?? 0;
  return hash(hashAt(tree, 2 * node), String(hashAt(tree, 2 * node + 1)));
}

/** A leaf is the XOR of its entries' hashes, so a write updates it without reading the other keys. */
export function withEntry(tree: Tree, before: Entry | undefined, after: Entry): Tree {
  const change = (before === undefined ? 0 : hashOf(before)) ^ hashOf(after);
  const changed = leafOf(after.key) - LEAVES;
  return tree.map((leaf, index) => (index === changed ? (leaf ^ change) >>> 0 : leaf));
}

/** Version and writer identify the value. */
function hashOf({ key, version, writer }: Entry): number {
  return hash(hash(version, writer), key);
}
