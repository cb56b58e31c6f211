/** A topological order of a graph that is kept while dependencies are added and taken back. */
import { edgeOf, type Graph, NONE } from './graph.ts';
import type { Dependency } from './transaction.ts';

/** Why an edge was added. Setting `isActive` to false takes back its edges. */
interface Reason {
  readonly isActive: boolean;
}

export class GrowingOrder<Why extends Reason> {
  /** Edges followed and nodes moved so far. */
  steps = 0;
  private readonly graph: Graph;
  private readonly rank: Int32Array;
  private readonly nodeAt: Int32Array;
  /** By the node that they lead to. */
  private readonly added = new Map<number, { readonly from: number; readonly why: Why }[]>();

  /** `rank`: a topological order of the acyclic `graph`. */
  constructor(graph: Graph, rank: Int32Array) {
    this.graph = graph;
    this.rank = rank.slice();
    this.nodeAt = new Int32Array(rank.length);
    rank.forEach((at, node) => {
      if (at !== NONE) this.nodeAt[at] = node;
    });
  }

  rankOf(node: number): number {
    return this.rank[node] ?? NONE;
  }

  fits(dependency: Dependency): boolean {
    const [from, to] = edgeOf(dependency, this.graph.start);
    this.steps += 1;
    return this.rankOf(from) < this.rankOf(to);
  }

  /** If it would close a cycle, it is not added, and the reasons of the added edges on that cycle are returned. */
  add(dependency: Dependency, why: Why): readonly Why[] | undefined {
    const [from, to] = edgeOf(dependency, this.graph.start);
    if (!this.fits(dependency)) {
      const ancestors = this.ancestors(from, to);
      if (ancestors.has(to)) {
        const reasons: Why[] = [];
        for (let step = ancestors.get(to); step !== undefined; step = ancestors.get(step.next))
          if (step.why !== undefined) reasons.push(step.why);
        return reasons;
      }
      this.moveAhead(ancestors, this.rankOf(to), this.rankOf(from));
    }
    const others = this.added.get(to)?.filter((edge) => edge.why.isActive) ?? [];
    this.steps += others.length;
    this.added.set(to, [...others, { from, why }]);
    return undefined;
  }

  /** `last` and the nodes that lead to it, back to the rank of `bound`, each with its step towards `last`. */
  private ancestors(last: number, bound: number) {
    const { first, next, source } = this.graph;
    const found = new Map<number, { readonly next: number; readonly why?: Why | undefined }>([[last, { next: NONE }]]);
    const reach = (from: number, to: number, why?: Why): void => {
      this.steps += 1;
      if (this.rankOf(from) >= this.rankOf(bound) && !found.has(from)) found.set(from, { next: to, why });
    };
    for (const node of found.keys()) {
      if (found.has(bound)) break;
      for (let edge = first[node] ?? NONE; edge !== NONE; edge = next[edge] ?? NONE) reach(source[edge] ?? NONE, node);
      for (const { from, why } of this.added.get(node) ?? []) if (why.isActive) reach(from, node, why);
    }
    return found;
  }

  /** Between two ranks, `moved` come to stand before the other nodes. Both keep their order. */
  private moveAhead(moved: ReadonlyMap<number, unknown>, low: number, high: number): void {
    let [ahead, behind] = [low, low + moved.size];
    for (const node of this.nodeAt.slice(low, high + 1)) {
      const at = moved.has(node) ? ahead++ : behind++;
      this.rank[node] = at;
      this.nodeAt[at] = node;
    }
    this.steps += high - low;
  }
}
