/** The sequential specification: a string register with read, write, compare-and-set and append. */

import { unreachable } from '../base/assert.ts';
import type { Json } from '../model/scenario.ts';
import type { OperationInput } from '../model/trace/trace-event.ts';

/** The register's value; null if it was never written. */
export type State = string | null;

/** The value after applying the operation to `state`, regardless of its recorded response. */
export function effectOn(state: State, input: OperationInput): State {
  switch (input.op) {
    case 'read':
      return state;
    case 'write':
      return input.value ?? '';
    case 'append':
      return (state ?? '') + (input.value ?? '');
    case 'cas':
      return state === (input.expected ?? null) ? (input.value ?? '') : state;
    default:
      return unreachable(input.op);
  }
}

/** Whether a register holding `state` would respond with `result`. Always true for writes and appends. */
export function explains(state: State, input: OperationInput, result: Json): boolean {
  switch (input.op) {
    case 'read':
      return result === state;
    case 'cas':
      return (result !== false) === (state === (input.expected ?? null));
    case 'write':
    case 'append':
      return true;
    default:
      return unreachable(input.op);
  }
}

/** Whether the operation is a read or a failed cas, which observe the register without changing it. */
export function onlyObserves(input: OperationInput, result: Json): boolean {
  return input.op === 'read' || (input.op === 'cas' && result === false);
}
