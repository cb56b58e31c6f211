/** Finds and names an anomaly where the history does not tell the order of some writes. */
import { present } from '../../base/assert.ts';
import { cycleAnomaly } from './anomaly.ts';
import { dependenciesOf, successionsIn } from './dependencies.ts';
import { NONE } from './graph.ts';
import { type IsolationLevel, levelsUpTo, RULES, type Rule } from './levels.ts';
import { type GraphWith, type RankOf, type Refutation, type SearchResult, searchOrder } from './order-search.ts';
import { shortestCycle } from './shortest-cycle.ts';
import type { Anomaly, Transaction } from './transaction.ts';
import type { KeyVersions } from './versions.ts';

export type Graphs = (rule: Rule) => GraphWith;

/** For a history whose known dependencies make no cycle. The anomaly is one of the weakest level that is refuted. */
export function searchedAnomaly(
  transactions: readonly Transaction[],
  keys: readonly KeyVersions[],
  graphs: Graphs,
  level: IsolationLevel,
): Anomaly | 'none' | 'gave up' {
  if (!needsSearch(level) || keys.every(({ unordered }) => unordered.size === 0)) return 'none';
  const search = cachedSearch(keys, graphs);
  const { outcome } = search(RULES[level]);
  if (outcome === 'found') return 'none';
  for (const weaker of outcome === 'refuted' ? levelsUpTo(level).filter(needsSearch) : []) {
    const result = search(RULES[weaker]);
    if (result.outcome !== 'refuted') continue;
    const asEnded = anomalyInOrder(transactions, graphs, weaker, result);
    const snapshot = search({ ...RULES[weaker], cycles: 'nonadjacent' });
    if (snapshot.outcome !== 'found' || asEnded.code.startsWith('G2')) return asEnded;
    // Snapshot isolation holds in another order, and in that one every cycle is a write skew.
    return anomalyInOrder(transactions, graphs, weaker, result, snapshot.rankOf);
  }
  return 'gave up';
}

/** Only the contested versions are ordered: a guess about others could make a cycle of innocent transactions. */
export function anomalyInOrder(
  transactions: readonly Transaction[],
  graphs: Graphs,
  level: IsolationLevel,
  { contested, implied }: Omit<Refutation, 'outcome'>,
  rankOf: RankOf = commitOrder(graphs, level),
): Anomaly {
  const assumed = contested.flatMap(({ of, versions }) =>
    successionsIn(
      of,
      versions.toSorted((a, b) => rankOf(a) - rankOf(b)),
    ),
  );
  const { graph, components } = graphs(RULES[level])(dependenciesOf([...implied, ...assumed]));
  const cycle = present(shortestCycle(graph, components), 'a cycle in every order of the contested versions');
  return cycleAnomaly(transactions, cycle, level, true);
}

/** Transactions as they ended, but each after those that it read from. This order adds neither G0 nor G1c. */
function commitOrder(graphs: Graphs, level: IsolationLevel): RankOf {
  const { rank } = graphs({ ...RULES[level], cycles: 'flow' })([]).components;
  return (transaction) => rank[transaction] ?? NONE;
}

/** Below snapshot isolation, any order of versions that follows the known dependencies will do. */
function needsSearch(level: IsolationLevel): boolean {
  return RULES[level].cycles === 'nonadjacent' || RULES[level].cycles === 'any';
}

function cachedSearch(keys: readonly KeyVersions[], graphs: Graphs): (rule: Rule) => SearchResult {
  const cache = new Map<string, SearchResult>();
  const search = (rule: Rule): SearchResult => {
    const id = `${rule.cycles} ${rule.order}`;
    const result = cache.get(id) ?? searchOrder(keys, graphs(rule));
    cache.set(id, result);
    return result;
  };
  return (rule) => {
    // Real time leaves far fewer orders to try, and many databases keep it without promising to.
    const timed = search({ ...rule, order: 'real-time' });
    return timed.outcome === 'found' ? timed : search(rule);
  };
}
