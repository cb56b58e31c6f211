/** Gives the blocks of a tree their rows, and chooses the heights to show. */
import type { Tree, TreeBlock } from '../../../core/scene/scene.ts';

export interface TreeNode {
  readonly block: TreeBlock;
  readonly parent: TreeNode | undefined;
  readonly row: number;
}

/** By id. A branch takes the first row that is free, with an empty column after the branch before it. */
export function nodesOf({ blocks }: Tree): ReadonlyMap<string, TreeNode> {
  const firstChild = new Map(blocks.toReversed().map((block) => [block.parent, block]));
  const nodes = new Map<string, TreeNode>();
  const rowEnds: number[] = [];
  for (const first of blocks.toSorted((a, b) => a.height - b.height)) {
    if (nodes.has(first.id)) continue;
    let parent = first.parent === undefined ? undefined : nodes.get(first.parent);
    const forkHeight = parent?.block.height ?? first.height - 1;
    const free = rowEnds.findIndex((end) => end < forkHeight);
    const row = free < 0 ? rowEnds.length : free;
    for (let block: TreeBlock | undefined = first; block !== undefined; block = firstChild.get(block.id)) {
      parent = { block, parent, row };
      nodes.set(block.id, parent);
      rowEnds[row] = block.height;
    }
  }
  return nodes;
}

/** The node and its ancestors, latest first. */
export function chainOf(tip: TreeNode | undefined): readonly TreeNode[] {
  const chain: TreeNode[] = [];
  for (let node = tip; node !== undefined; node = node.parent) chain.push(node);
  return chain;
}

/** Tips, then blocks with a text, then the forks between tips, then the rest. Within each, the highest comes first. */
export function byImportance({ tips = {} }: Tree, nodes: ReadonlyMap<string, TreeNode>): readonly TreeNode[] {
  const all = [...nodes.values()].sort((a, b) => b.block.height - a.block.height);
  const tipIds = new Set(Object.values(tips));
  const ends = all.filter(({ block }) => tipIds.has(block.id));
  const longest = new Set(chainOf(ends[0]));
  const forks = ends.flatMap((end) => chainOf(end).find((node) => longest.has(node)) ?? []);
  const withText = all.filter(({ block }) => block.text);
  const beforeText = withText.flatMap(({ parent, row }) => (parent && parent.row !== row ? [parent] : []));
  return [...new Set([...ends, ...withText, ...forks, ...beforeText, ...all])];
}

/** The first `most` different values, ascending. */
export function firstDistinct(values: readonly number[], most: number): readonly number[] {
  return [...new Set(values)].slice(0, most).sort((a, b) => a - b);
}
