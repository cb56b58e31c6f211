/** Of a key whose operations no order explains: the first answer that none explains, and the longest order before it. */
import { present } from '../base/assert.ts';
import type { Pieces } from '../base/pieces.ts';
import { type CheckedOperation, isKnown, precedes } from './history.ts';
import { Linearization } from './linearize.ts';
import { effectOn, explains, onlyObserves, type State } from './register.ts';
import { orderingByZones } from './zones.ts';

/** Steps of a search for each operation: it only draws a verdict that stands already. */
const STEPS_EACH = 50;

export interface Refuted {
  /** Index into the operations that were given. */
  readonly stuck: number;
  /** An order that explains what is in it, as long as can be. */
  readonly longest: readonly CheckedOperation[];
}

/** Asks the same question of ever closer beginnings of the history: a later answer never makes a refuted one good. */
export function* firstRefuted(operations: readonly CheckedOperation[]): Pieces<Refuted> {
  const answers = operations.filter(isKnown).sort(byAnswer);
  let low = 0;
  let high = answers.length - 1;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if ((yield* orderingByZones(until(operations, answers, middle))).kind === 'violated') high = middle;
    else low = middle + 1;
  }
  const { order, earlier } = yield* orderOf(until(operations, answers, low - 1));
  const culprit = earlier ?? present(answers[low], 'answer');
  return { stuck: operations.indexOf(culprit), longest: prolonged(order, operations, culprit) };
}

/** Where zones find no place for a refused cas, a search finds one, or an `earlier` answer that nothing explains. */
function* orderOf(operations: readonly CheckedOperation[]): Pieces<{
  readonly order: readonly CheckedOperation[];
  readonly earlier?: CheckedOperation;
}> {
  const zones = yield* orderingByZones(operations);
  if (zones.kind !== 'unclear') return { order: zones.kind === 'holds' ? zones.order : [] };
  const search = new Linearization(operations);
  const at = (place: number) => present(operations[place], 'operation');
  for (let left = operations.length; left > 0 && search.advance(STEPS_EACH) === undefined; left -= 1) yield;
  const { outcome } = search;
  if (outcome === 'violated') return { order: search.longest.map(at), earlier: at(search.stuck) };
  return { order: outcome === 'holds' ? search.witness.map(at) : zones.order };
}

/** What was known once `last` of the answers had come: later ones had not, and later operations had not begun. */
function until(
  operations: readonly CheckedOperation[],
  answers: readonly CheckedOperation[],
  last: number,
): readonly CheckedOperation[] {
  const latest = answers[last];
  if (latest === undefined) return [];
  const isGiven = (operation: CheckedOperation) => byAnswer(operation, latest) <= 0;
  return operations
    .filter((one) => isGiven(one) || (one.invoke <= latest.return && !onlyObserves(one, one.result)))
    .map((one) => (isGiven(one) ? one : { ...one, return: Number.POSITIVE_INFINITY, result: null }));
}

function byAnswer(a: CheckedOperation, b: CheckedOperation): number {
  return a.return - b.return || a.index - b.index;
}

/** Operations under way when the culprit was answered follow as long as the register explains them. */
export function prolonged(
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
