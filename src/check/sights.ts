/** What the answers of a key tell about the states it went through, and which of them are still to be told. */
import { type CheckedOperation, isKnown } from './history.ts';
import { onlyObserves, type State } from './register.ts';

export class Sights {
  /** Values that were read, or that a cas expected. */
  private readonly values: readonly string[];
  private readonly known = new Map<State, boolean>();
  /** By value: operations without a place that read or expect it. */
  private readonly waiting = new Map<State, number>();
  /** Cas without a place that were refused: they tell of all values but one. */
  private refused = 0;
  /** Appends without a place. */
  private appends = 0;
  private readonly hasRefusals: boolean;

  constructor(operations: readonly CheckedOperation[]) {
    for (const operation of operations) this.count(operation, 1);
    this.values = [...this.waiting.keys()].filter((value) => value !== null);
    this.hasRefusals = operations.some(isRefusal);
  }

  /** The operation has its place. */
  take(operation: CheckedOperation): void {
    this.count(operation, -1);
  }

  putBack(operation: CheckedOperation): void {
    this.count(operation, 1);
  }

  /**
   * Whether no operation without a place can tell `state`, or what appends make of it, from any other such state: nothing
   * is seen before the next write.
   */
  isDead(state: State): boolean {
    if (this.refused > 0 || this.isAwaited(state)) return false;
    return this.appends === 0 || !this.values.some((value) => value.startsWith(state ?? '') && this.isAwaited(value));
  }

  /** Whether `state`, or what appends make of it, was ever seen. */
  mayLeadTo(state: State): boolean {
    if (this.hasRefusals || state === null) return true;
    const before = this.known.get(state);
    if (before !== undefined) return before;
    const answer = this.values.some((value) => value.startsWith(state));
    this.known.set(state, answer);
    return answer;
  }

  private isAwaited(state: State): boolean {
    return (this.waiting.get(state) ?? 0) > 0;
  }

  private count(operation: CheckedOperation, by: 1 | -1): void {
    if (operation.op === 'append') this.appends += by;
    if (isRefusal(operation)) this.refused += by;
    if (operation.op !== 'read' && operation.op !== 'cas') return;
    const value = operation.op === 'read' ? (operation.result as State) : (operation.expected ?? null);
    this.waiting.set(value, (this.waiting.get(value) ?? 0) + by);
  }
}

function isRefusal(operation: CheckedOperation): boolean {
  return operation.op === 'cas' && isKnown(operation) && onlyObserves(operation, operation.result);
}
