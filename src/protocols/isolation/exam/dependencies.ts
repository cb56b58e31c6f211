/** What the reads and writes of committed transactions prove about their order (Adya 1999; Fekete et al. 2005). */

import { joined, listOf, ordersOf, present, type ViolatedClaim } from '../../toolkit.ts';

/** It has read before it wrote, and its id is the value of its writes. The initial values are 0. */
export interface Observed {
  readonly id: number;
  readonly reads: readonly { readonly key: string; readonly writer: number }[];
  readonly writes: readonly string[];
}

export interface Dependency {
  readonly from: number;
  readonly to: number;
  /** `sees`: `to` read from `from`. `misses`: `from` missed a write of `to`. `clashes`: they also write a common key. */
  readonly kind: 'sees' | 'misses' | 'clashes';
  readonly evidence: string;
}

export type Cycle = readonly Dependency[];

export function dependenciesOf(all: readonly Observed[]): readonly Dependency[] {
  return all.flatMap((from) => all.flatMap((to) => (from === to ? [] : (dependency(from, to) ?? []))));
}

function dependency(from: Observed, to: Observed): Dependency | undefined {
  const ends = { from: from.id, to: to.id };
  const seen = to.reads.find(({ writer }) => writer === from.id);
  if (seen) return { ...ends, kind: 'sees', evidence: `T${to.id} reads ${seen.key} = ${from.id}` };
  const isBefore = (writer: number) => writer === 0 || to.reads.some((one) => one.writer === writer);
  const old = from.reads.find(({ key, writer }) => to.writes.includes(key) && isBefore(writer));
  if (old === undefined) return undefined;
  const evidence = `T${from.id} reads ${old.key} = ${old.writer}, which T${to.id} overwrites${old.writer === 0 ? '' : ` after reading from T${old.writer}`}`;
  return { ...ends, kind: from.writes.some((key) => to.writes.includes(key)) ? 'clashes' : 'misses', evidence };
}

/** The shortest first. */
export function cyclesOf(all: readonly Observed[]): readonly Cycle[] {
  const edges = dependenciesOf(all);
  const extend = (path: Cycle, first: number, last: number): readonly Cycle[] =>
    edges
      .filter(({ from, to }) => from === last && to >= first && !path.some((one) => one.to === to))
      .flatMap((edge) => (edge.to === first ? [[...path, edge]] : extend([...path, edge], first, edge.to)));
  return all.flatMap(({ id }) => extend([], id, id)).sort((a, b) => a.length - b.length);
}

export function whyNotSerializable(all: readonly Observed[]): ViolatedClaim | undefined {
  const [cycle] = cyclesOf(all);
  if (cycle === undefined) return undefined;
  const sentences = cycle.map(({ from, to, evidence }) => `${evidence}, so T${from} comes before T${to}.`);
  return {
    claim: cycle.filter(({ kind }) => kind !== 'sees').length === 1 ? 'No read skew' : 'Serializability',
    because: joined([...sentences, 'Two-phase locking is serializable, and no serial order has such a cycle.']),
  };
}

/** Two misses in a row prove nothing: the transaction between them begins before it commits, and not after. */
export function whyNotSnapshot(all: readonly Observed[]): ViolatedClaim | undefined {
  const cycle = cyclesOf(all).find(
    (edges) => !edges.some(({ kind }, place) => kind === 'misses' && edges.at(place - 1)?.kind === 'misses'),
  );
  if (cycle === undefined) return undefined;
  const needsClash = cycle.some(({ kind }, place) => kind !== 'sees' && cycle.at(place - 1)?.kind !== 'sees');
  const sentences = cycle.map(({ from, to, kind, evidence }) => {
    const follows = `T${from} commits before T${to} begins.`;
    if (kind === 'sees') return `${evidence}, so ${follows}`;
    if (kind === 'clashes' && needsClash)
      return `${evidence}. They write a common key and so cannot overlap: ${follows}`;
    return `${evidence}, so T${from} begins before T${to} commits.`;
  });
  return {
    claim: needsClash ? 'First committer wins' : 'Consistent snapshots',
    because: joined([...sentences, 'These times form a cycle.']),
  };
}

/** An order in which each read returns the latest write. */
function serialOrderOf(all: readonly Observed[]): readonly Observed[] | undefined {
  return ordersOf(all).find((order) =>
    order.every(({ reads }, place) =>
      reads.every(
        ({ key, writer }) => writer === (order.slice(0, place).findLast(({ writes }) => writes.includes(key))?.id ?? 0),
      ),
    ),
  );
}

/** For a history that has occurred, and has a cycle or a serial order. */
export function whyAllowed(all: readonly Observed[]): string {
  const [cycle] = cyclesOf(all);
  if (cycle === undefined) {
    const order = present(serialOrderOf(all), 'serial order').map(({ id }) => `T${id}`);
    return `It is serializable: in the order ${order.join(' ')}, each read returns the latest write.`;
  }
  const needsReader = serialOrderOf(all.filter(({ writes }) => writes.length > 0)) !== undefined;
  const anomaly = needsReader
    ? 'the read-only anomaly'
    : cycle.length === 2
      ? 'write skew'
      : 'a longer form of write skew';
  const misses = cycle.filter(({ kind }) => kind === 'misses').map(({ evidence }) => `${evidence}.`);
  return joined([
    `This is ${anomaly}: no serial order fits ${listOf(cycle.map(({ from }) => `T${from}`))}.`,
    ...misses,
    'Snapshot isolation allows it, because the transactions that overlap write no common key.',
  ]);
}
