/** Explains a violation on one key: names the operation that cannot be placed, and a partner that it conflicts with. */
import { present } from '../base/assert.ts';
import type { Pieces } from '../base/pieces.ts';
import { type CheckedOperation, isKnown, precedes } from './history.ts';
import { KeyCheck } from './key-check.ts';
import type { Linearizability } from './linearize.ts';
import { apartFrom, hadSaid, keyText, says, valueText } from './operation-clauses.ts';
import { Origins } from './origins.ts';
import { effectOn, explains, onlyObserves } from './register.ts';

interface Conflict {
  /** Indices into the original history: the partner first, the unexplained operation last. */
  readonly operations: readonly number[];
  readonly message: string;
}

/** Maximum partners tried, nearest first. The conflicting operation is rarely far back. */
const MAX_TRIED = 12;
/** Search steps per try. It can be small, because the verdict is already known. */
const STEPS = 5_000;
/** Above this, no search is run and the nearest contradicting operation is named. */
const MAX_OPERATIONS = 1_000;

/**
 * `stuck` is the index in `operations` of the unexplained operation. With `namesReplacement`, a stale read's partner is
 * the write that replaced its value, not the one that wrote it. Monitors leave it off, because their verdicts are part
 * of the trace.
 */
export function* findingConflict(
  operations: readonly CheckedOperation[],
  stuck: number,
  namesReplacement = false,
): Pieces<Conflict> {
  const culprit = present(operations[stuck], 'operation');
  const prefix = operations.filter(({ invoke }) => invoke <= culprit.return);
  if (readsUnwrittenValue(prefix, culprit)) {
    const what = culprit.result === null ? says(culprit) : `${says(culprit)}, which nothing had written by then`;
    return { operations: [culprit.index], message: `${what}.` };
  }
  yield;
  const found = yield* partnerOf(prefix, culprit);
  const partner = namesReplacement && found !== undefined ? (replacementOf(prefix, found, culprit) ?? found) : found;
  if (partner === undefined)
    return {
      operations: [culprit.index],
      message: `${says(culprit)}, which no order of the operations on ${keyText(culprit)} explains.`,
    };
  const one = { ...culprit, result: apartFrom(culprit.result, partner.result) };
  const other = { ...partner, result: apartFrom(partner.result, culprit.result) };
  const when = precedes(partner, culprit) ? `${hadSaid(other)} before` : `at the same time ${says(other)}`;
  return {
    operations: [partner.index, culprit.index],
    message: `${says(one)} though ${when}${heldText(partner)}: no order of the operations on ${keyText(culprit)} explains both.`,
  };
}

/** If `partner` has the value that `culprit` saw, finds a later operation with another value, preferably a write. */
function replacementOf(
  prefix: readonly CheckedOperation[],
  partner: CheckedOperation,
  culprit: CheckedOperation,
): CheckedOperation | undefined {
  if (contradicts(partner, culprit)) return undefined;
  const others = prefix.filter(
    (operation) =>
      isKnown(operation) && operation !== culprit && precedes(partner, operation) && contradicts(operation, culprit),
  );
  const earlier = others.filter((operation) => precedes(operation, culprit));
  return earlier.findLast(({ op }) => op !== 'read') ?? earlier.at(-1) ?? others[0];
}

/** Whether the culprit read a value that the writes and appends invoked so far cannot produce. */
function readsUnwrittenValue(prefix: readonly CheckedOperation[], culprit: CheckedOperation): boolean {
  if (culprit.op !== 'read' || culprit.result === null) return false;
  if (typeof culprit.result !== 'string') return true;
  return new Origins(prefix.filter(({ op }) => op !== 'read')).of(culprit.result) === 'none';
}

/**
 * Finds an operation whose response can be removed to make the rest linearizable. Falls back to the latest
 * contradicting one.
 */
function* partnerOf(
  prefix: readonly CheckedOperation[],
  culprit: CheckedOperation,
): Pieces<CheckedOperation | undefined> {
  const known = prefix.filter((operation) => isKnown(operation) && operation !== culprit && operation.index >= 0);
  const earlier = known
    .filter((operation) => precedes(operation, culprit))
    .sort((a, b) => b.return - a.return || b.index - a.index);
  const concurrent = known
    .filter((operation) => !precedes(operation, culprit))
    .sort((a, b) => a.return - b.return || a.index - b.index);
  const asIfPending = prefix.length > MAX_OPERATIONS ? [] : yield* withLaterPending(prefix, culprit);
  const answered = new Set(asIfPending.filter(isKnown));
  const tried = [...earlier, ...concurrent].filter((operation) => answered.has(operation)).slice(0, MAX_TRIED);
  // If removing all these responses does not help, removing a single one cannot.
  if (tried.length > 0 && (yield* outcomeOf(tried.reduce(withoutResponse, asIfPending))) === 'holds')
    for (const operation of tried)
      if ((yield* outcomeOf(withoutResponse(asIfPending, operation))) === 'holds') return operation;
  return (
    earlier.find((operation) => contradicts(operation, culprit)) ??
    concurrent.find((operation) => contradicts(operation, culprit))
  );
}

/** Removes the responses that come after the culprit's, if the violation remains without them. */
function* withLaterPending(
  prefix: readonly CheckedOperation[],
  culprit: CheckedOperation,
): Pieces<readonly CheckedOperation[]> {
  const open = prefix
    .filter((operation) => operation.return > culprit.return && isKnown(operation))
    .reduce(withoutResponse, prefix);
  return open === prefix || (yield* outcomeOf(open)) === 'violated' ? open : prefix;
}

/** Removes the response of one operation. A read is removed entirely. */
function withoutResponse(operations: readonly CheckedOperation[], one: CheckedOperation): readonly CheckedOperation[] {
  if (one.op === 'read') return operations.filter((operation) => operation.index !== one.index);
  const open = { ...one, return: Number.POSITIVE_INFINITY, result: null };
  return operations.map((operation) => (operation.index === one.index ? open : operation));
}

/** Whether the state right after `earlier` is inconsistent with the culprit's response. */
function contradicts(earlier: CheckedOperation, culprit: CheckedOperation): boolean {
  if (culprit.op !== 'read' && culprit.op !== 'cas') return false;
  if (earlier.op === 'append') return true;
  if (earlier.op === 'cas' && onlyObserves(earlier, earlier.result)) return false;
  const held = earlier.op === 'read' ? (earlier.result as string | null) : effectOn(earlier.expected ?? null, earlier);
  return !explains(held, culprit, culprit.result);
}

/** For a failed cas, a clause on what it observed. */
function heldText(operation: CheckedOperation): string {
  return operation.op === 'cas' && operation.result === false
    ? ` (it held something else than ${valueText(operation.expected ?? null)})`
    : '';
}

function outcomeOf(operations: readonly CheckedOperation[]): Pieces<Linearizability | undefined> {
  return new KeyCheck(operations).advancing(STEPS);
}
