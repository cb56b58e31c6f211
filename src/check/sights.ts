/** What the answers of a key tell about the states it went through, and which of them are still to be told. */
import { present } from '../base/assert.ts';
import { type CheckedOperation, isKnown } from './history.ts';
import { onlyObserves, type State } from './register.ts';

/** What is known of one state. */
interface Sight {
  /** From 1. */
  readonly number: number;
  /** Operations without a place that read or expect it. */
  waiting: number;
  /** Those of the values that begin with it; undefined: not asked for yet. */
  onward: readonly Sight[] | undefined;
}

export class Sights {
  private readonly operations: readonly CheckedOperation[];
  private readonly sights = new Map<State, Sight>();
  /** By operation: what it read or expects. */
  private readonly wanted: readonly (Sight | undefined)[];
  /** Values that were read, or that a cas expected, in alphabetical order. */
  private readonly values: readonly string[];
  /** Cas without a place that were refused: they tell of all values but one. */
  private refused = 0;
  /** Appends without a place. */
  private appends = 0;

  constructor(operations: readonly CheckedOperation[]) {
    this.operations = operations;
    this.wanted = operations.map(({ op, result, expected = null }) => {
      if (op === 'cas') return this.sightOf(expected);
      return op === 'read' ? this.sightOf(result as State) : undefined; // any other result equals no state
    });
    for (const place of operations.keys()) this.count(place, 1);
    this.values = this.appends === 0 ? [] : [...this.sights.keys()].filter((value) => typeof value === 'string').sort();
  }

  /** The operation has its place. */
  take(place: number): void {
    this.count(place, -1);
  }

  putBack(place: number): void {
    this.count(place, 1);
  }

  /** Whether nothing can be seen of `state`, or of what appends make of it, before the next write. */
  isDead(state: State): boolean {
    return this.refused === 0 && this.numberOf(state) === 0;
  }

  /** 0 for all states that no operation without a place can tell apart, even after appends; another for each other one. */
  numberOf(state: State): number {
    const sight = this.sightOf(state);
    if (sight.waiting > 0) return sight.number;
    if (this.appends === 0) return 0;
    sight.onward ??= this.beginningWith(state ?? '');
    return sight.onward.some(({ waiting }) => waiting > 0) ? sight.number : 0;
  }

  private sightOf(state: State): Sight {
    const known = this.sights.get(state);
    if (known !== undefined) return known;
    const sight = { number: this.sights.size + 1, waiting: 0, onward: undefined };
    this.sights.set(state, sight);
    return sight;
  }

  private beginningWith(text: string): readonly Sight[] {
    let [low, high] = [0, this.values.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.values[middle] ?? text) < text) low = middle + 1;
      else high = middle;
    }
    while (this.values[high]?.startsWith(text)) high += 1;
    return this.values.slice(low, high).map((value) => this.sightOf(value));
  }

  private count(place: number, by: 1 | -1): void {
    const operation = present(this.operations[place], 'operation');
    if (operation.op === 'append') this.appends += by;
    if (isRefusal(operation)) this.refused += by;
    const sight = this.wanted[place];
    if (sight !== undefined) sight.waiting += by;
  }
}

function isRefusal(operation: CheckedOperation): boolean {
  return operation.op === 'cas' && isKnown(operation) && onlyObserves(operation, operation.result);
}
