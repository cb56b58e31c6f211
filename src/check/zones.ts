/**
 * Decides linearizability of one key without a search, where values tell which operations belong together: clusters in order
 * of their zones (Gibbons and Korach 1997, “Testing shared memories”, §4) are the one order worth a look. If that one
 * does not keep to real time, none does.
 */
import type { Pieces } from '../base/pieces.ts';
import { type Clusters, clustersOf } from './clusters.ts';
import { type CheckedOperation, isKnown, precedes } from './history.ts';
import { effectOn, explains, onlyObserves, type State } from './register.ts';

type ZoneVerdict =
  | { readonly kind: 'holds'; readonly order: readonly CheckedOperation[] }
  | { readonly kind: 'violated' }
  /** Values do not tell enough. `order` explains all but some cas that were refused; empty where there is none. */
  | { readonly kind: 'unclear'; readonly order: readonly CheckedOperation[] };

interface Zone {
  readonly from: number;
  /** Some operation of the cluster returned before another was invoked: nothing else fits in between. */
  readonly isForward: boolean;
  readonly cluster: readonly CheckedOperation[];
}

/** `operations` in order of invocation. */
export function* orderingByZones(operations: readonly CheckedOperation[]): Pieces<ZoneVerdict> {
  const refused = operations.filter(isRefused);
  const told = yield* clustersOf(
    refused.length === 0 ? operations : operations.filter((operation) => !isRefused(operation)),
  );
  if (told === undefined) return { kind: 'unclear', order: [] };
  yield;
  const changes = told.kind === 'clusters' ? arranged(told) : undefined;
  if (changes === undefined || !keepsTime(changes)) return { kind: 'violated' };
  yield;
  const order = refused.length === 0 ? changes : withRefused(changes, refused);
  const isWhole = order.length === changes.length + refused.length && keepsTurns(order);
  return { kind: isWhole ? 'holds' : 'unclear', order };
}

function isRefused(operation: CheckedOperation): boolean {
  return operation.op === 'cas' && isKnown(operation) && onlyObserves(operation, operation.result);
}

/** The cluster of the empty register is first, the others follow by where their zones begin. */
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

/** Whether every operation can take effect within its span. */
function keepsTime(order: readonly CheckedOperation[]): boolean {
  let at = Number.NEGATIVE_INFINITY;
  return order.every((operation) => {
    at = Math.max(at, operation.invoke);
    return at <= operation.return;
  });
}

/** Whether a client that goes on at the instant of its answer does so after it. */
function keepsTurns(order: readonly CheckedOperation[]): boolean {
  const last = new Map<string, CheckedOperation>();
  return order.every((operation) => {
    const latest = last.get(operation.client);
    if (latest === undefined || (operation.invoke - latest.invoke || operation.index - latest.index) > 0)
      last.set(operation.client, operation);
    return latest === undefined || !precedes(operation, latest);
  });
}

/** Puts each refused cas where the register held something else than it expected, as long as there is such a moment. */
function withRefused(
  order: readonly CheckedOperation[],
  refused: readonly CheckedOperation[],
): readonly CheckedOperation[] {
  const from = momentsOf(order);
  const states = statesOf(order);
  const placed = from.map((): CheckedOperation[] | undefined => undefined);
  const isInTime = (operation: CheckedOperation, place: number) =>
    (from[place] ?? Number.POSITIVE_INFINITY) <= operation.return;
  for (const operation of refused) {
    let place = lastBefore(from, operation.invoke);
    while (isInTime(operation, place) && !explains(states[place] ?? null, operation, operation.result)) place += 1;
    if (!isInTime(operation, place)) continue;
    placed[place] ??= [];
    placed[place]?.push(operation);
  }
  const whole: CheckedOperation[] = [];
  placed.forEach((operations, place) => {
    if (operations !== undefined) for (const operation of operations) whole.push(operation);
    const next = order[place];
    if (next !== undefined) whole.push(next);
  });
  return whole;
}

/** From when on the register may hold what it holds after so many operations. */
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

/** The last place whose moment is before `time`, which is where an operation invoked then may still stand. */
function lastBefore(moments: readonly number[], time: number): number {
  let low = 0;
  let high = moments.length - 1;
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if ((moments[middle] ?? time) < time) low = middle;
    else high = middle - 1;
  }
  return low;
}
