/**
 * The zone test decides linearizability of one key without search, if the values identify the clusters (`clusters.ts`).
 * Sorting the clusters by zone gives the only candidate order (Gibbons and Korach 1997, “Testing shared memories”, §4).
 * If that order violates real time, every order does.
 */

import { countWhile } from '../base/count-while.ts';
import type { Pieces } from '../base/pieces.ts';
import { type Clusters, clustersOf } from './clusters.ts';
import { type CheckedOperation, isFailedCas, precedes } from './history.ts';
import { effectOn, explains, type State } from './register.ts';

type ZoneVerdict =
  | { readonly kind: 'holds'; readonly order: readonly CheckedOperation[] }
  | { readonly kind: 'violated' }
  /** The test cannot decide. `order` explains all operations but some failed cas, or is empty. */
  | { readonly kind: 'unclear'; readonly order: readonly CheckedOperation[] };

interface Zone {
  readonly from: number;
  /** One operation of the cluster returned before another was invoked, so no other cluster fits in between. */
  readonly isForward: boolean;
  readonly cluster: readonly CheckedOperation[];
}

/** `operations` must be in order of invocation. */
export function* orderingByZones(operations: readonly CheckedOperation[]): Pieces<ZoneVerdict> {
  const failedCas = operations.filter(isFailedCas);
  const clustering = yield* clustersOf(
    failedCas.length === 0 ? operations : operations.filter((operation) => !isFailedCas(operation)),
  );
  if (clustering === undefined) return { kind: 'unclear', order: [] };
  yield;
  const changes = clustering.kind === 'clusters' ? arranged(clustering) : undefined;
  if (changes === undefined || !respectsRealTime(changes)) return { kind: 'violated' };
  yield;
  const order = failedCas.length === 0 ? changes : withFailedCas(changes, failedCas);
  const isComplete = order.length === changes.length + failedCas.length && respectsProgramOrder(order);
  return { kind: isComplete ? 'holds' : 'unclear', order };
}

/** The empty register's cluster comes first, and the others follow by the start of their zones. */
function arranged({ clusters }: Extract<Clusters, { kind: 'clusters' }>): readonly CheckedOperation[] {
  const [empty = [], ...others] = clusters;
  const zones = others.map(zoneOf).sort((a, b) => a.from - b.from || Number(a.isForward) - Number(b.isForward));
  const order = [...empty];
  for (const { cluster } of zones) for (const operation of cluster) order.push(operation);
  return order;
}

function zoneOf(cluster: readonly CheckedOperation[]): Zone {
  let firstReturn = Number.POSITIVE_INFINITY;
  let lastInvoke = Number.NEGATIVE_INFINITY;
  for (const operation of cluster) {
    firstReturn = Math.min(firstReturn, operation.return);
    lastInvoke = Math.max(lastInvoke, operation.invoke);
  }
  return { from: Math.min(firstReturn, lastInvoke), isForward: firstReturn < lastInvoke, cluster };
}

/** Whether every operation can take effect between its invocation and its return. */
function respectsRealTime(order: readonly CheckedOperation[]): boolean {
  let at = Number.NEGATIVE_INFINITY;
  return order.every((operation) => {
    at = Math.max(at, operation.invoke);
    return at <= operation.return;
  });
}

/** Whether the order keeps program order when a client invokes an operation at the instant its previous one returns. */
function respectsProgramOrder(order: readonly CheckedOperation[]): boolean {
  const last = new Map<string, CheckedOperation>();
  return order.every((operation) => {
    const latest = last.get(operation.client);
    if (latest === undefined || (operation.invoke - latest.invoke || operation.index - latest.index) > 0)
      last.set(operation.client, operation);
    return latest === undefined || !precedes(operation, latest);
  });
}

/** Inserts each failed cas at a point where the register differs from its expected value. Omits it if there is none. */
function withFailedCas(
  order: readonly CheckedOperation[],
  failedCas: readonly CheckedOperation[],
): readonly CheckedOperation[] {
  const from = momentsOf(order);
  const states = statesOf(order);
  const placed = from.map((): CheckedOperation[] | undefined => undefined);
  const isInTime = (operation: CheckedOperation, index: number) =>
    (from[index] ?? Number.POSITIVE_INFINITY) <= operation.return;
  for (const operation of failedCas) {
    let index = lastBefore(from, operation.invoke);
    while (isInTime(operation, index) && !explains(states[index] ?? null, operation, operation.result)) index += 1;
    if (!isInTime(operation, index)) continue;
    placed[index] ??= [];
    placed[index]?.push(operation);
  }
  const result: CheckedOperation[] = [];
  placed.forEach((operations, index) => {
    if (operations !== undefined) for (const operation of operations) result.push(operation);
    const next = order[index];
    if (next !== undefined) result.push(next);
  });
  return result;
}

/** For each prefix of the order, the earliest time at which it can have taken effect. */
function momentsOf(order: readonly CheckedOperation[]): readonly number[] {
  const moments = [Number.NEGATIVE_INFINITY];
  for (const { invoke } of order) moments.push(Math.max(moments.at(-1) ?? invoke, invoke));
  return moments;
}

function statesOf(order: readonly CheckedOperation[]): readonly State[] {
  const states: State[] = [null];
  for (const operation of order) states.push(effectOn(states.at(-1) ?? null, operation));
  return states;
}

/** The last index whose time is before `time`: the earliest position for an operation invoked at `time`. */
function lastBefore(moments: readonly number[], time: number): number {
  return Math.max(countWhile(moments, (at) => at < time) - 1, 0);
}
