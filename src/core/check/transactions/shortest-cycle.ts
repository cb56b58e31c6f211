/** The shortest cycle of a graph, by a bounded breadth-first search from each transaction that lies on one. */
import { type Components, type Graph, NONE } from './graph.ts';
import type { Dependency } from './transaction.ts';

export interface Cycle {
  /** Each leads to where the next begins. The first leaves the earliest transaction. */
  readonly dependencies: readonly Dependency[];
  /** False: the search ran out of steps, so there may be a shorter one. */
  readonly isShortest: boolean;
}

interface Step {
  readonly from: number;
  readonly edge: number;
  readonly to: number;
}

/** Short cycles are looked for first: that is cheap, and most anomalies have one. */
const LENGTHS = [2, 4, Number.POSITIVE_INFINITY];
/** For each length, the search follows so many edges, and so many more for each edge of the graph. */
const STEPS = { least: 200_000, perEdge: 4 };

export function shortestCycle(graph: Graph, { rank, cyclic }: Components): Cycle | undefined {
  let best: readonly Dependency[] | undefined;
  let isShortest = true;
  for (const length of LENGTHS) {
    const budget = { steps: STEPS.least + STEPS.perEdge * graph.source.length };
    for (const start of cyclic) {
      if (best?.length === 2) return { dependencies: best, isShortest: true };
      if (budget.steps < 0) {
        isShortest = false;
        break;
      }
      best = cycleThrough(graph, rank, start, best === undefined ? length : best.length - 1, budget) ?? best;
    }
    if (best !== undefined) return { dependencies: best, isShortest: isShortest || best.length === 2 };
  }
  return undefined;
}

/** The shortest one through `start`, if it has at most `most` dependencies. Counts down `budget`. */
function cycleThrough(
  graph: Graph,
  rank: Int32Array,
  start: number,
  most: number,
  budget: { steps: number },
): readonly Dependency[] | undefined {
  const { first, next, source, label } = graph;
  /** For each node reached, its step towards `start`. */
  const toward = new Map<number, Step>();
  const expanded = new Set<number>();
  let layer: Step[] = [{ from: start, edge: NONE, to: NONE }];
  for (let length = 0; length <= most && layer.length > 0; length += 1) {
    const further: Step[] = [];
    // An edge that is no dependency adds nothing to the length, so the layer grows while it is read.
    for (const step of layer) {
      const node = step.from;
      if (!toward.has(node) && step.edge !== NONE) toward.set(node, step);
      if (toward.has(start)) return simplified(walk(graph, toward, start));
      if (expanded.has(node)) continue;
      expanded.add(node);
      for (let edge = first[node] ?? NONE; edge !== NONE; edge = next[edge] ?? NONE) {
        budget.steps -= 1;
        const from = source[edge] ?? NONE;
        const isFree = label[edge] === 'nothing' || label[edge] === 'ended';
        if (rank[from] === rank[start] && (isFree || length < most))
          (isFree ? layer : further).push({ from, edge, to: node });
      }
    }
    layer = further;
  }
  return undefined;
}

function walk({ label, transactions }: Graph, toward: ReadonlyMap<number, Step>, start: number): readonly Dependency[] {
  const found: Dependency[] = [];
  let ended = start;
  for (let step = toward.get(start); step !== undefined; step = step.to === start ? undefined : toward.get(step.to)) {
    const what = label[step.edge];
    if (what === 'ended') ended = step.from;
    if (what === 'began') found.push({ kind: 'real-time', from: ended, to: step.to % transactions, key: '' });
    if (typeof what === 'object') found.push(what);
  }
  return found;
}

/** A walk may pass the commit of a transaction and later its start. The loop between them is a cycle too. */
function simplified(walk: readonly Dependency[]): readonly Dependency[] {
  const left = new Map<number, number>();
  let loop = walk;
  for (const [at, { from, to }] of walk.entries()) {
    left.set(from, at);
    if (!left.has(to)) continue;
    loop = walk.slice(left.get(to), at + 1);
    break;
  }
  const earliest = loop.reduce((best, { from }, at) => (from < (loop[best]?.from ?? 0) ? at : best), 0);
  return [...loop.slice(earliest), ...loop.slice(0, earliest)];
}
