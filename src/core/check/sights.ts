/**
 * Tracks which register states the unplaced operations can still observe. The search uses this to prune and to merge
 * states.
 */

import { present } from '../base/assert.ts';
import { atOnce } from '../base/at-once.ts';
import { countWhile } from '../base/count-while.ts';
import type { Pieces } from '../base/pieces.ts';
import { alphabetical } from './alphabetical.ts';
import { type CheckedOperation, isFailedCas } from './history.ts';
import type { State } from './register.ts';

type IndexRange = readonly [first: number, end: number];

/** The observers of one state. */
interface Observers {
  /** From 1. */
  readonly number: number;
  /** The number of unplaced operations that read or expect this state. */
  waiting: number;
  /** The range of sorted values that have this state as a prefix. Computed lazily. */
  extensions: IndexRange | undefined;
}

/** The values that reads returned or cas expected, sorted. Empty if there are no appends. */
export function* valuesSeen(operations: readonly CheckedOperation[]): Pieces<readonly string[]> {
  if (!operations.some(({ op }) => op === 'append')) return [];
  const seen = new Set(
    operations.map(({ op, result, expected }) => (op === 'cas' ? expected : op === 'read' && result)),
  );
  return yield* alphabetical([...seen].filter((value) => typeof value === 'string'));
}

export class ObservedStates {
  private readonly operations: readonly CheckedOperation[];
  private readonly byState = new Map<State, Observers>();
  /** For each operation, the state it read or expects. */
  private readonly wanted: readonly (Observers | undefined)[];
  private readonly values: readonly string[];
  private readonly byValue: readonly Observers[];
  /** The number of unplaced failed cas. Each is consistent with all values but one. */
  private failedCas = 0;
  /** The number of unplaced appends. */
  private appends = 0;

  constructor(operations: readonly CheckedOperation[], values = atOnce(valuesSeen(operations))) {
    this.operations = operations;
    this.values = values;
    this.wanted = operations.map(({ op, result, expected = null }) => {
      if (op === 'cas') return this.observersOf(expected);
      return op === 'read' ? this.observersOf(result as State) : undefined; // any other result matches no state
    });
    for (const index of operations.keys()) this.count(index, 1);
    this.byValue = this.values.map((value) => this.observersOf(value));
  }

  /** Marks an operation as placed. */
  take(index: number): void {
    this.count(index, -1);
  }

  putBack(index: number): void {
    this.count(index, 1);
  }

  /** Whether no unplaced operation can observe `state`, even after appends. */
  isDead(state: State): boolean {
    return this.failedCas === 0 && this.numberOf(state) === 0;
  }

  /** An id for the state. All states that no unplaced operation can observe, even after appends, share id 0. */
  numberOf(state: State): number {
    const known = this.byState.get(state);
    if (known !== undefined && known.waiting > 0) return known.number;
    if (this.appends === 0) return 0;
    const extensions = known?.extensions ?? this.withPrefix(state ?? '');
    // Most states in a search are a prefix of no value and may be long, so they are not cached.
    if (extensions[0] === extensions[1]) return 0;
    const observers = known ?? this.observersOf(state);
    observers.extensions = extensions;
    for (let index = extensions[0]; index < extensions[1]; index += 1)
      if ((this.byValue[index]?.waiting ?? 0) > 0) return observers.number;
    return 0;
  }

  private observersOf(state: State): Observers {
    const known = this.byState.get(state);
    if (known !== undefined) return known;
    const observers = { number: this.byState.size + 1, waiting: 0, extensions: undefined };
    this.byState.set(state, observers);
    return observers;
  }

  private withPrefix(text: string): IndexRange {
    const first = countWhile(this.values, (value) => value < text);
    const isAny = this.values[first]?.startsWith(text) === true;
    return [first, isAny ? countWhile(this.values, (value) => value < text || value.startsWith(text)) : first];
  }

  private count(index: number, by: 1 | -1): void {
    const operation = present(this.operations[index], 'operation');
    if (operation.op === 'append') this.appends += by;
    if (isFailedCas(operation)) this.failedCas += by;
    const observers = this.wanted[index];
    if (observers !== undefined) observers.waiting += by;
  }
}
