/** A graph of transactions whose cycles are exactly those that a level forbids. */
import type { Rule } from './levels.ts';
import type { Dependency, Transaction } from './transaction.ts';

/**
 * Node `i` is the commit of transaction `i`. Under snapshot isolation its start is a node of its own. Real-time order
 * runs through a chain of moments, so that it needs no edge for each pair. Edges are stored with the node they lead to.
 */
export interface Graph {
  readonly transactions: number;
  /** Node `start + i` is the start of transaction `i`. */
  readonly start: number;
  /** For each node its first edge, or `NONE`. */
  readonly first: Int32Array;
  /** For each edge the node's next one, the node that it comes from, and what it stands for. */
  readonly next: readonly number[];
  readonly source: readonly number[];
  readonly label: readonly (Dependency | 'ended' | 'began' | 'nothing')[];
}

export const NONE = -1;

export function graphOf(transactions: readonly Transaction[], dependencies: readonly Dependency[], rule: Rule): Graph {
  const size = transactions.length;
  const start = rule.cycles === 'nonadjacent' ? size : 0;
  const moments = start + size;
  const first = new Int32Array(moments + (rule.order === 'real-time' ? size : 0)).fill(NONE);
  const next: number[] = [];
  const source: number[] = [];
  const label: Graph['label'][number][] = [];
  const add = (from: number, to: number, what: Graph['label'][number]): void => {
    next.push(first[to] ?? NONE);
    first[to] = source.length;
    source.push(from);
    label.push(what);
  };
  if (rule.order === 'real-time') {
    let latest = NONE;
    for (const { index, isEnd } of timeline(transactions)) {
      if (latest !== NONE) add(latest, isEnd ? moments + index : start + index, isEnd ? 'nothing' : 'began');
      if (!isEnd) continue;
      latest = moments + index;
      add(index, latest, 'ended');
    }
  }
  // The edge added last is tried first: of two that join the same nodes, the one that was listed first is shown.
  for (const dependency of dependencies.toReversed()) {
    if (counts(dependency.kind, rule)) add(...edgeOf(dependency, start), dependency);
  }
  for (let index = 0; index < start; index += 1) add(start + index, index, 'nothing');
  return { transactions: size, start, first, next, source, label };
}

/** What a transaction depends on committed before its start. What overwrites its reads commits after its start. */
export function edgeOf({ kind, from, to }: Dependency, start: number): readonly [from: number, to: number] {
  return kind === 'read-write' ? [start + from, to] : [from, start + to];
}

function counts(kind: Dependency['kind'], { cycles, order }: Rule): boolean {
  if (kind === 'write-read') return cycles !== 'writes';
  if (kind === 'read-write') return cycles === 'nonadjacent' || cycles === 'any';
  return kind === 'write-write' || order !== 'none';
}

/** At equal times beginnings come first: such transactions overlap. */
function timeline(transactions: readonly Transaction[]): readonly { index: number; isEnd: boolean }[] {
  return transactions
    .flatMap(({ begin, end, status }, index) => [
      ...(begin === undefined ? [] : [{ index, at: begin, isEnd: false }]),
      ...(end === undefined || status !== 'committed' ? [] : [{ index, at: end, isEnd: true }]),
    ])
    .sort((a, b) => a.at - b.at || Number(a.isEnd) - Number(b.isEnd));
}

export interface Components {
  /** For each node, the number of its strongly connected component. Edges never lead to a lower number. */
  readonly rank: Int32Array;
  /** The transactions that lie on a cycle. */
  readonly cyclic: readonly number[];
}

/** Tarjan's algorithm with a stack of its own. `roots` are ranked in their order, as far as the edges allow. */
export function componentsOf({ transactions, first, next, source }: Graph, roots: readonly number[]): Components {
  const rank = new Int32Array(first.length).fill(NONE);
  const number = new Int32Array(first.length);
  const low = new Int32Array(first.length);
  const pending = first.slice();
  const open: number[] = [];
  const path: number[] = [];
  const cyclic: number[] = [];
  let [visited, ranked] = [0, 0];
  const enter = (node: number): void => {
    visited += 1;
    number[node] = visited;
    low[node] = visited;
    open.push(node);
    path.push(node);
  };
  for (const root of roots) {
    if (number[root] === 0) enter(root);
    for (let node = path.at(-1); node !== undefined; node = path.at(-1)) {
      const edge = pending[node] ?? NONE;
      if (edge !== NONE) {
        const other = source[edge] ?? NONE;
        // An edge to a new node is looked at again when the search comes back.
        if (number[other] === 0) enter(other);
        else {
          if (rank[other] === NONE) low[node] = Math.min(low[node] ?? 0, low[other] ?? 0);
          pending[node] = next[edge] ?? NONE;
        }
        continue;
      }
      path.pop();
      if (low[node] !== number[node]) continue;
      const members = open.splice(open.lastIndexOf(node));
      for (const member of members) {
        rank[member] = ranked;
        if (members.length > 1 && member < transactions) cyclic.push(member);
      }
      ranked += 1;
    }
  }
  return { rank, cyclic: cyclic.sort((a, b) => a - b) };
}
