/** The neighbours that the broadcast workload suggests to each node. */
import type { TopologyName } from './workload.ts';

const BRANCHES = { line: 1, tree: 2, tree2: 2, tree3: 3, tree4: 4 } as const;

export function topologyOf(name: TopologyName, nodeCount: number): Readonly<Record<string, readonly string[]>> {
  const nodes = Array.from({ length: nodeCount }, (_, index) => `n${index}`);
  return Object.fromEntries(
    nodes.map((node, index) => [node, neighboursOf(name, index, nodeCount).flatMap((other) => nodes[other] ?? [])]),
  );
}

/** Indices outside the cluster stand for no neighbour. */
function neighboursOf(name: TopologyName, node: number, nodeCount: number): readonly number[] {
  if (name === 'total') return Array.from({ length: nodeCount }, (_, other) => (other === node ? -1 : other));
  if (name === 'grid') {
    const side = Math.ceil(Math.sqrt(nodeCount));
    const column = node % side;
    return [node + side, node - side, column < side - 1 ? node + 1 : -1, column > 0 ? node - 1 : -1];
  }
  const branches = BRANCHES[name];
  const children = Array.from({ length: branches }, (_, child) => node * branches + child + 1);
  return [Math.floor((node - 1) / branches), ...children];
}
