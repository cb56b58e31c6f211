/** What the answers of a key tell about the states it went through, and which of them are still to be told. */
import { present } from '../base/assert.ts';
import { atOnce } from '../base/at-once.ts';
import type { Pieces } from '../base/pieces.ts';
import { alphabetical } from './alphabetical.ts';
import { type CheckedOperation, isKnown } from './history.ts';
import { onlyObserves, type State } from './register.ts';

type Stretch = readonly [first: number, end: number];

/** What is known of one state. */
interface Sight {
  /** From 1. */
  readonly number: number;
  /** Operations without a place that read or expect it. */
  waiting: number;
  /** Where the values that begin with it stand among all; undefined: not asked for yet. */
  onward: Stretch | undefined;
}

/** What was read, or a cas expected, in alphabetical order; nothing where nobody appends. */
export function* valuesSeen(operations: readonly CheckedOperation[]): Pieces<readonly string[]> {
  if (!operations.some(({ op }) => op === 'append')) return [];
  const seen = new Set(
    operations.map(({ op, result, expected }) => (op === 'cas' ? expected : op === 'read' && result)),
  );
  return yield* alphabetical([...seen].filter((value) => typeof value === 'string'));
}

export class Sights {
  private readonly operations: readonly CheckedOperation[];
  private readonly sights = new Map<State, Sight>();
  /** By operation: what it read or expects. */
  private readonly wanted: readonly (Sight | undefined)[];
  private readonly values: readonly string[];
  private readonly ofValues: readonly Sight[];
  /** Cas without a place that were refused: they tell of all values but one. */
  private refused = 0;
  /** Appends without a place. */
  private appends = 0;

  constructor(operations: readonly CheckedOperation[], values = atOnce(valuesSeen(operations))) {
    this.operations = operations;
    this.values = values;
    this.wanted = operations.map(({ op, result, expected = null }) => {
      if (op === 'cas') return this.sightOf(expected);
      return op === 'read' ? this.sightOf(result as State) : undefined; // any other result equals no state
    });
    for (const place of operations.keys()) this.count(place, 1);
    this.ofValues = this.values.map((value) => this.sightOf(value));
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
    const known = this.sights.get(state);
    if (known !== undefined && known.waiting > 0) return known.number;
    if (this.appends === 0) return 0;
    const onward = known?.onward ?? this.beginningWith(state ?? '');
    // Most states that a search makes begin no value, and may be long: they are not kept.
    if (onward[0] === onward[1]) return 0;
    const sight = known ?? this.sightOf(state);
    sight.onward = onward;
    for (let place = onward[0]; place < onward[1]; place += 1)
      if ((this.ofValues[place]?.waiting ?? 0) > 0) return sight.number;
    return 0;
  }

  private sightOf(state: State): Sight {
    const known = this.sights.get(state);
    if (known !== undefined) return known;
    const sight = { number: this.sights.size + 1, waiting: 0, onward: undefined };
    this.sights.set(state, sight);
    return sight;
  }

  private beginningWith(text: string): Stretch {
    const first = this.firstNot((value) => value < text, 0);
    const isAny = this.values[first]?.startsWith(text) === true;
    return [first, isAny ? this.firstNot((value) => value.startsWith(text), first) : first];
  }

  /** Of the values from `from` on, which begin with those for which it `holds`. */
  private firstNot(holds: (value: string) => boolean, from: number): number {
    let [low, high] = [from, this.values.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (holds(this.values[middle] ?? '')) low = middle + 1;
      else high = middle;
    }
    return low;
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
