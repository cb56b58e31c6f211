/**
 * Finds three or more transactions that other times would put on a cycle. One of them, the pivot, reads, and the others
 * then run one after the other before it commits (Fekete et al. 2005).
 */
import type { AnomalyName } from '../../toolkit.ts';
import { type Plan, readsFrom, writeSame } from './plans.ts';

interface LongCycle {
  readonly name: AnomalyName;
  readonly pivot: Plan;
  /** How many transactions run during the pivot. */
  readonly others: number;
}

export function longCycleAmong(plans: readonly Plan[], hasSnapshots: boolean): LongCycle | undefined {
  const committed = plans.filter(({ commits }) => commits);
  for (const pivot of committed)
    for (const split of splitsOf(pivot, hasSnapshots)) {
      const cycle = cycleThrough(pivot, split, committed);
      if (cycle !== undefined) return cycle;
    }
  return undefined;
}

/** How many of its accesses come before the others. With a snapshot, all of them behave as if they did. */
function splitsOf({ accesses }: Plan, hasSnapshots: boolean): readonly number[] {
  return hasSnapshots ? [accesses.length] : accesses.flatMap(({ isWrite }, index) => (isWrite ? [] : index + 1));
}

function cycleThrough(pivot: Plan, split: number, plans: readonly Plan[]): LongCycle | undefined {
  const before = { ...pivot, accesses: pivot.accesses.slice(0, split) };
  const after = { ...pivot, accesses: pivot.accesses.slice(split) };
  // A second writer of a key would wait for the pivot's lock, or one of the two would be aborted.
  const free = plans.filter((one) => one.client !== pivot.client && !writeSame(before, one));
  const path = shortestPath(
    free,
    (first) => readsFrom(before, first),
    (last) => readsFrom(last, pivot) || conflict(last, after),
  );
  const last = path?.at(-1);
  if (path === undefined || last === undefined) return undefined;
  const skew = path.every(({ accesses }) => accesses.some(({ isWrite }) => isWrite))
    ? 'write skew'
    : 'read-only anomaly';
  return { name: readsFrom(last, pivot) ? skew : 'dependency cycle', pivot, others: path.length };
}

/** Two or more plans, each in conflict with the next. A client's transactions keep their order. */
function shortestPath(
  plans: readonly Plan[],
  isFirst: (plan: Plan) => boolean,
  isLast: (plan: Plan) => boolean,
): readonly Plan[] | undefined {
  const paths = plans.filter(isFirst).map((first) => ({ path: [first], end: first }));
  const reached = new Set(paths.map(({ end }) => end));
  // The loop also visits the paths that it appends.
  for (const { path, end } of paths)
    for (const next of plans) {
      const isInOrder = path.every((one) => one !== next && (one.client !== next.client || one.first < next.last));
      if (!isInOrder || !conflict(end, next)) continue;
      if (isLast(next)) return [...path, next];
      if (!reached.has(next)) paths.push({ path: [...path, next], end: next });
      reached.add(next);
    }
  return undefined;
}

function conflict(a: Plan, b: Plan): boolean {
  return readsFrom(a, b) || readsFrom(b, a) || writeSame(a, b);
}
