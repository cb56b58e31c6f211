/** A directed graph with its transitive closure as a bit matrix. */

export interface Graph {
  /** Returns false if the edge already existed. */
  add(from: number, to: number): boolean;
  /** Computes the transitive closure. Returns the nodes on or after a cycle; empty if the graph is acyclic. */
  close(): readonly number[];
  /** As of the last `close`. */
  reaches(from: number, to: number): boolean;
  /** Direct predecessors. */
  before(node: number): readonly number[];
}

export function newGraph(size: number): Graph {
  const words = Math.ceil(size / 32);
  const reach = new Int32Array(size * words);
  const next = Array.from({ length: size }, () => new Set<number>());
  const previous = Array.from({ length: size }, (): number[] => []);
  const reaches = (from: number, to: number) => ((reach[from * words + (to >>> 5)] as number) & (1 << (to & 31))) !== 0; // nodes are below `size`
  const include = (from: number, to: number) => {
    for (let word = 0; word < words; word += 1) {
      const at = from * words + word;
      reach[at] = (reach[at] as number) | (reach[to * words + word] as number);
    }
    const own = from * words + (to >>> 5);
    reach[own] = (reach[own] as number) | (1 << (to & 31));
  };
  return {
    add(from, to) {
      if (next[from]?.has(to) !== false) return false;
      next[from]?.add(to);
      previous[to]?.push(from);
      return true;
    },
    close() {
      const order = topologicalOrder(next, previous);
      reach.fill(0);
      for (const from of order.toReversed()) for (const to of next[from] ?? []) include(from, to);
      if (order.length === size) return [];
      const free = new Set(order);
      return next.flatMap((_, node) => (free.has(node) ? [] : [node]));
    },
    reaches: reaches,
    before: (node) => previous[node] ?? [],
  };
}

/** Topological sort. Nodes on or after a cycle are omitted. */
function topologicalOrder(next: readonly ReadonlySet<number>[], previous: readonly (readonly number[])[]): number[] {
  const inDegrees = previous.map((before) => before.length);
  const order = inDegrees.flatMap((count, node) => (count === 0 ? [node] : []));
  for (let at = 0; at < order.length; at += 1) {
    for (const to of next[order[at] ?? -1] ?? []) {
      inDegrees[to] = (inDegrees[to] ?? 0) - 1;
      if (inDegrees[to] === 0) order.push(to);
    }
  }
  return order;
}
