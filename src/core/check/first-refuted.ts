/**
 * For a key that is not linearizable, finds the first response that cannot be explained and the longest order before
 * it.
 */
import { present } from '../base/assert.ts';
import type { Pieces } from '../base/pieces.ts';
import { type CheckedOperation, isKnown, precedes } from './history.ts';
import { Linearization } from './linearize.ts';
import { effectOn, explains, onlyObserves, type State } from './register.ts';
import { orderingByZones } from './zones.ts';

/** Search steps per operation. It can be small, because the search only illustrates a known verdict. */
const STEPS_PER_OPERATION = 50;

export interface Refuted {
  /** The unexplained operation, as an index into the operations. */
  readonly stuck: number;
  /** The longest valid partial order. */
  readonly longest: readonly CheckedOperation[];
}

/** Binary search over prefixes of the history. A later response can never repair a violation. */
export function* firstRefuted(operations: readonly CheckedOperation[]): Pieces<Refuted> {
  const completed = operations.filter(isKnown).sort(byReturn);
  let low = 0;
  let high = completed.length - 1;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if ((yield* orderingByZones(prefixOf(operations, completed, middle))).kind === 'violated') high = middle;
    else low = middle + 1;
  }
  const { order, earlier } = yield* orderOf(prefixOf(operations, completed, low - 1));
  const culprit = earlier ?? present(completed[low], 'answer');
  return { stuck: operations.indexOf(culprit), longest: extendOrder(order, operations, culprit) };
}

/** If the zone test cannot place a failed cas, a search places it or finds an `earlier` unexplained response. */
function* orderOf(operations: readonly CheckedOperation[]): Pieces<{
  readonly order: readonly CheckedOperation[];
  readonly earlier?: CheckedOperation;
}> {
  const zones = yield* orderingByZones(operations);
  if (zones.kind !== 'unclear') return { order: zones.kind === 'holds' ? zones.order : [] };
  const search = new Linearization(operations);
  const at = (index: number) => present(operations[index], 'operation');
  for (let left = operations.length; left > 0 && search.advance(STEPS_PER_OPERATION) === undefined; left -= 1) yield;
  const { outcome } = search;
  if (outcome === 'violated') return { order: search.longest.map(at), earlier: at(search.stuck) };
  return { order: outcome === 'holds' ? search.witness.map(at) : zones.order };
}

/** The history as of response number `last`: later responses are still pending, and later operations are omitted. */
function prefixOf(
  operations: readonly CheckedOperation[],
  completed: readonly CheckedOperation[],
  last: number,
): readonly CheckedOperation[] {
  const latest = completed[last];
  if (latest === undefined) return [];
  const hasReturned = (operation: CheckedOperation) => byReturn(operation, latest) <= 0;
  return operations
    .filter((one) => hasReturned(one) || (one.invoke <= latest.return && !onlyObserves(one, one.result)))
    .map((one) => (hasReturned(one) ? one : { ...one, return: Number.POSITIVE_INFINITY, result: null }));
}

function byReturn(a: CheckedOperation, b: CheckedOperation): number {
  return a.return - b.return || a.index - b.index;
}

/** Extends the order with operations concurrent with the culprit, as long as the register explains them. */
export function extendOrder(
  order: readonly CheckedOperation[],
  operations: readonly CheckedOperation[],
  culprit: CheckedOperation,
): readonly CheckedOperation[] {
  const placed = new Set(order.map(({ index }) => index));
  let state = order.reduce<State>(effectOn, null);
  const now = order.reduce((latest, { invoke }) => Math.max(latest, invoke), Number.NEGATIVE_INFINITY);
  const more = operations.filter((operation) => {
    if (placed.has(operation.index) || operation === culprit || !isKnown(operation) || precedes(culprit, operation))
      return false;
    if (operation.return < now || !explains(state, operation, operation.result)) return false;
    state = effectOn(state, operation);
    return true;
  });
  return [...order, ...more];
}
