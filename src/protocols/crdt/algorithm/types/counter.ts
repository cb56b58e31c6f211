/** The PN-Counter (Shapiro et al. 2011, §3.1): each replica counts its own increments and decrements. */
import { capped, type RuleChanges, rulesOver } from '../../../toolkit.ts';
import type { Letter, Vector } from './ids.ts';

export type Counter = { readonly increment: Vector; readonly decrement: Vector };

/** Under a changed rule, counts can feed on each other and would overflow. */
const MAX_COUNT = 1e12;

export function counted(counter: Counter, op: keyof Counter, origin: Letter): Counter {
  return { ...counter, [op]: { ...counter[op], [origin]: (counter[op][origin] ?? 0) + 1 } };
}

const rule = rulesOver((rules: RuleChanges) => rules, {
  mine: ['list', 'this replica’s counts, one for each replica'],
  theirs: ['list', 'the counts in the arriving state'],
});

/** Only its owner raises an entry, so the larger of two is the newer. */
export const mergedCounts = rule('merged-counts', {
  says: 'A counter keeps the larger count for each replica.',
  source: 'Shapiro et al. 2011, §3.1',
  facts: ['mine', 'theirs'],
  gives: 'list',
  is: 'max(mine, theirs)',
});

export function mergeCounters(one: Counter, other: Counter, rules: RuleChanges): Counter {
  const merge = (op: keyof Counter): Vector => {
    if (!hasCounts(one[op]) && !hasCounts(other[op])) return one[op];
    const counts = mergedCounts(rules, { mine: Object.values(one[op]), theirs: Object.values(other[op]) });
    const countAt = (place: number) => capped(Math.max(counts[place] ?? 0, 0), MAX_COUNT);
    return Object.fromEntries(Object.keys(one[op]).map((origin, place) => [origin, countAt(place)]));
  };
  // The picture shows the last decision.
  const decrement = merge('decrement');
  return { increment: merge('increment'), decrement };
}

export function hasCounts(vector: Vector): boolean {
  return Object.values(vector).some(Boolean);
}

export function counterValue({ increment, decrement }: Counter): number {
  const sum = (vector: Vector) => Object.values(vector).reduce((total, number) => total + number, 0);
  return sum(increment) - sum(decrement);
}
