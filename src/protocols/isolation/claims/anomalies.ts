/** Hands the checker of transactions those commits that can lie on a cycle with a given one. */

import type { Access, Anomaly, IsolationLevel, Transaction } from '../../toolkit.ts';
import { checkTransactions, memoize } from '../../toolkit.ts';
import { type Committed, nameOfTransaction, type Store } from '../algorithm/state.ts';
import { predicateAnomaly } from './phantoms.ts';

/** So many commits are checked together at most, so that a long run costs the same for each. */
export const MAX_COMMITS = 100;

/**
 * A dependency points back in the commit order only from a reader to an earlier commit that overwrote what it read. So a
 * cycle that `commit` closes reaches back only as far as such dependencies follow each other without a gap.
 */
export function commitsAround({ committed }: Store, commit: number) {
  let first = commit;
  for (let at = commit; at >= first && commit - at < MAX_COMMITS; at -= 1)
    first = Math.min(first, committed.get(at - 1)?.overwrittenBy ?? at);
  const isComplete = commit - first < MAX_COMMITS;
  return { commits: committed.slice(Math.max(first - 1, commit - MAX_COMMITS), commit), isComplete };
}

/** The shortest cycle among these commits that the level forbids. Cycles without predicates come first. */
export function anomalyAmong(commits: readonly Committed[], level: IsolationLevel): Anomaly | undefined {
  if (commits.length < 2) return undefined;
  const order = new Map<string, string[]>();
  for (const txn of commits)
    for (const { key } of txn.writes) order.set(key, [...(order.get(key) ?? []), nameOfTransaction(txn)]);
  const ids = new Set(commits.map(({ id }) => id));
  const history = commits.map((txn) => forChecker(txn, ids));
  const result = checkTransactions(history, level, order);
  return result.verdict === 'violated'
    ? renamed(result.anomaly, commits)
    : predicateAnomaly(commits, history, level, order);
}

/** An update is lost only if the next writer did not build on it. The checker cannot tell which reads a write used. */
function renamed(anomaly: Anomaly, commits: readonly Committed[]): Anomaly {
  const { name, dependencies, transactions } = anomaly;
  if (name !== 'lost update' && name !== 'non-repeatable read') return anomaly;
  const commitAt = (index: number) => commits.find((one) => nameOfTransaction(one) === transactions[index]?.name);
  const into = dependencies.at(dependencies.findIndex(({ kind }) => kind === 'read-write') - 1);
  const reader = into && commitAt(into.to);
  if (into === undefined || reader === undefined) return anomaly;
  const writer = commitAt(into.from)?.id;
  const hasSeen = reader.reads.some((read) => read.key === into.key && read.writer === writer && !read.isBlind);
  return { ...anomaly, name: hasSeen ? 'non-repeatable read' : 'lost update' };
}

/** A version from before these commits counts as the initial one. Dirty reads have a claim of their own. */
function forChecker(txn: Committed, ids: ReadonlySet<number>): Transaction {
  const reads = txn.reads.flatMap(({ key, value, writer, index }): Access[] =>
    index === null ? [] : [{ op: 'read', key, value, version: ids.has(writer) ? String(writer) : null }],
  );
  const writes = txn.writes.map(
    ({ key, value }): Access => ({ op: 'write', key, value: value ?? 'nil', version: String(txn.id) }),
  );
  return { name: nameOfTransaction(txn), client: txn.client, status: 'committed', accesses: [...reads, ...writes] };
}

/** Situations, the caption and every frame of the scene ask about the same commit. */
const anomalyOf = memoize((txn: Committed, store: Store, commit: number) =>
  anomalyWith(nameOfTransaction(txn), commitsAround(store, commit).commits),
);

/** A cycle that this commit closed. It may miss one that reaches back to an earlier cycle. */
export function anomalyAt(store: Store, commit: number): Anomaly | undefined {
  const txn = store.committed.get(commit - 1);
  return txn?.overwrittenBy == null ? undefined : anomalyOf(txn, store, commit);
}

/** It looks at the last few commits first: that is cheap, and earlier cycles seldom get in the way. */
function anomalyWith(name: string, commits: readonly Committed[], few = 4): Anomaly | undefined {
  const anomaly = anomalyAmong(commits.slice(-few), 'serializable');
  if (anomaly === undefined) return few < commits.length ? anomalyWith(name, commits, 5 * few) : undefined;
  const members = anomaly.transactions.map((one) => one.name);
  if (members.includes(name)) return anomaly;
  const earliest = commits.findIndex((one) => members.includes(nameOfTransaction(one)));
  return anomalyWith(name, commits.slice(earliest + 1), few);
}

/** The latest one among the last `count` commits. */
export function latestAnomaly(store: Store, count = MAX_COMMITS): Anomaly | undefined {
  const last = store.committed.length;
  for (let commit = last; commit > Math.max(0, last - count); commit -= 1) {
    const anomaly = anomalyAt(store, commit);
    if (anomaly !== undefined) return anomaly;
  }
  return undefined;
}
