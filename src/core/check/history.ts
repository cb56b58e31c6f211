/** The checkers' form of an operation, and its real-time order. */

import type { Json, ProcessId } from '../model/scenario.ts';
import type { EarlierWrite, OperationInput } from '../model/trace/trace-event.ts';
import { onlyObserves } from './register.ts';

/** An operation that may have taken effect. */
export interface CheckedOperation extends OperationInput {
  /** Index into the original history. */
  readonly index: number;
  readonly client: ProcessId;
  readonly invoke: number;
  /** Infinity if the outcome is unknown: the operation may take effect at any time after `invoke`, or never. */
  readonly return: number;
  readonly result: Json;
}

export function isKnown(operation: CheckedOperation): boolean {
  return operation.return !== Number.POSITIVE_INFINITY;
}

/**
 * Whether `a` returned before `b` was invoked. On a tie, operations of different clients are concurrent, while those of
 * one client are ordered.
 */
export function precedes(a: CheckedOperation, b: CheckedOperation): boolean {
  if (a.return < b.invoke) return true;
  return a.return === b.invoke && a.client === b.client && (a.invoke < b.invoke || a.index < b.index);
}

/**
 * For one key, removes writes and cas of unknown outcome whose value no read returned and no cas expected. They are
 * indistinguishable from operations that never happened. Nothing is removed if there is an append or a failed cas,
 * since those can observe any value.
 */
export function withoutUnobserved(operations: readonly CheckedOperation[]): readonly CheckedOperation[] {
  if (operations.every(isKnown)) return operations;
  const observesAnyValue = (operation: CheckedOperation) => operation.op === 'append' || isFailedCas(operation);
  if (operations.some(observesAnyValue)) return operations;
  const seen = new Set<Json>();
  for (const operation of operations) {
    if (operation.op === 'cas') seen.add(operation.expected ?? null);
    else if (operation.op === 'read') seen.add(operation.result);
  }
  return operations.filter((operation) => isKnown(operation) || seen.has(operation.value ?? ''));
}

/** `withoutUnobserved` for one key, after its writes from before the run. Their indices are negative. */
export function afterEarlier(
  operations: readonly CheckedOperation[],
  earlier: readonly EarlierWrite[],
): readonly CheckedOperation[] {
  const [first] = operations;
  if (first === undefined) return operations;
  const writes = earlier
    .filter(({ key }) => key === first.key)
    .map(({ key, value, isFinished }, place): CheckedOperation => {
      const times = { invoke: first.invoke - 2, return: isFinished ? first.invoke - 1 : Number.POSITIVE_INFINITY };
      return { ...times, client: '', op: 'write', key, value, index: -1 - place, result: null };
    });
  return withoutUnobserved([...writes, ...operations]);
}

export function isFailedCas(operation: CheckedOperation): boolean {
  return operation.op === 'cas' && isKnown(operation) && onlyObserves(operation, operation.result);
}

export function mayWrite(operation: CheckedOperation): boolean {
  return operation.op === 'write' || (operation.op === 'cas' && !onlyObserves(operation, operation.result));
}
