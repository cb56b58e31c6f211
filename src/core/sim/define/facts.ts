/** What is said about a process's state: the rows of the inspector, and the fields that goals can name. */

import type { DataTree } from '../../base/data-tree.ts';
import type { PersistentVector } from '../../base/persistent-vector.ts';
import { count, inMs } from '../../base/words.ts';
import type { Json, Micros, ProcessId } from '../../model/scenario.ts';
import type { CardAccess, Fact } from '../protocol/presentation.ts';
import { inWords } from './messages.ts';

type FieldOf<State, Value = Json> = {
  [Name in keyof State & string]: State[Name] extends Value | null | undefined ? Name : never;
}[keyof State & string];

/** A field of the state, or a function of it. A goal reads null and undefined as `none`. */
type Source<State, Value> = FieldOf<State, Value> | ((state: State) => Value | null | undefined);

type FactSpec<State> = {
  /** Its name in goals, which never changes. Without one, goals do not see it. */
  readonly field?: string;
  /** Its name in the inspector. Without one, it has no row. */
  readonly label?: string;
  /** Writes a number in the row. */
  readonly unit?: (value: number) => string;
  /** What the row says without a value, or of an empty list. Defaults to a dash; null leaves the row out. */
  readonly none?: string | null;
  /** Whether it has its row now. */
  readonly when?: (state: State) => boolean;
  /** It survives a crash. By default, a field that `durable` lists does. */
  readonly stable?: boolean | ((state: State) => boolean);
} & (
  | { readonly field: FieldOf<State> }
  | { readonly of: Source<State, Json> }
  /** Processes. The row has them in this order, and goals in that of their names. */
  | { readonly set: Source<State, readonly ProcessId[]> }
  /** A time, which the row and goals have in ms. */
  | { readonly micros: Source<State, Micros> }
);

/**
 * In the order of the rows. A name alone is a field of the state with a row of that name. A function gives rows whose
 * names depend on the state.
 */
export type Facts<State> = readonly (
  | FieldOf<State>
  | FactSpec<State>
  | ((state: State, role: string) => readonly Fact[])
)[];

// biome-ignore lint/suspicious/noExplicitAny: `kind()` has checked each source against the state
type AnyState = any;

/** A goal reads its fields after every step, so each is computed alone. */
export function readersOf(facts: Facts<AnyState>): CardAccess['fields'] {
  return facts.flatMap((one): CardAccess['fields'] => {
    const fact = typeof one === 'function' ? undefined : specOf(one);
    if (fact?.field === undefined) return [];
    const source = sourceOf(fact);
    const convert: ((value: AnyState) => Json) | undefined =
      'set' in fact ? processSet : 'micros' in fact ? asMs : undefined;
    return [
      [
        fact.field,
        ({ context }) => {
          const value = read(source, context);
          return convert && value !== null ? convert(value) : value;
        },
      ],
    ];
  });
}

export function rowsOf(
  facts: Facts<AnyState>,
  state: AnyState,
  role: string,
  durable: readonly string[],
): readonly Fact[] {
  if (facts.every((one) => typeof one === 'object' && one.label === undefined)) return defaultRows(state, durable);
  return facts.flatMap((one) => (typeof one === 'function' ? one(state, role) : rowOf(specOf(one), state, durable)));
}

function rowOf(fact: FactSpec<AnyState>, state: AnyState, durable: readonly string[]): Fact | readonly [] {
  const { label, when, none = '–', unit = 'micros' in fact ? inMs : String } = fact;
  if (label === undefined || when?.(state) === false) return [];
  const source = sourceOf(fact);
  const value = read(source, state);
  const text = Array.isArray(value) ? value.join(' ') || none : value === null ? none : unit(value);
  const { stable = typeof source === 'string' && durable.includes(source) } = fact;
  return text === null
    ? []
    : { name: label, value: text, stable: typeof stable === 'function' ? stable(state) : stable };
}

function specOf(fact: string | FactSpec<AnyState>): FactSpec<AnyState> {
  return typeof fact === 'string' ? { field: fact, label: inWords(fact).toLowerCase() } : fact;
}

function sourceOf(fact: FactSpec<AnyState>): Source<AnyState, Json> {
  return 'of' in fact ? fact.of : 'set' in fact ? fact.set : 'micros' in fact ? fact.micros : fact.field;
}

function read(source: Source<AnyState, Json>, state: AnyState): AnyState {
  return (typeof source === 'string' ? state[source] : source(state)) ?? null;
}

/** One fact for each state field with a short text form, except those that the picture shows anyway. */
function defaultRows(state: Readonly<Record<string, unknown>>, durable: readonly string[]): readonly Fact[] {
  return Object.entries(state ?? {}).flatMap(([name, value]) => {
    const text = shortText(value);
    if (text === undefined || name === 'id' || name === 'processes') return [];
    return [
      { name, value: text, stable: durable.includes(name), ...(isScalarList(value) && { inside: treeOf(value) }) },
    ];
  });
}

function treeOf(list: readonly unknown[]): DataTree {
  return { kind: 'list', items: list.map((item) => ({ kind: 'value', text: JSON.stringify(item) })) };
}

function shortText(value: unknown): string | undefined {
  if (value === null) return '–';
  if (isScalar(value)) return String(value);
  if (isScalarList(value)) return value.join(' ') || '–';
  // A list has a row while it is empty, so it must keep that row whatever it comes to hold.
  return Array.isArray(value) ? count(value.length, 'item') : undefined;
}

function isScalarList(value: unknown): value is readonly unknown[] {
  return Array.isArray(value) && value.every(isScalar);
}

function isScalar(value: unknown): boolean {
  return typeof value === 'number' || typeof value === 'string' || typeof value === 'boolean';
}

/** A set has one spelling, whatever the order of arrival: S2 before S10. Symmetry reduction relies on that. */
export function processSet(processes: readonly ProcessId[]): readonly ProcessId[] {
  return [...new Set(processes)].sort((a, b) => a.length - b.length || (a < b ? -1 : 1));
}

function asMs(duration: Micros): number {
  return Math.round(duration) / 1_000;
}

/** The state's `log` as a list, which is copied only after it has changed. */
export function logField<Entry>(
  show: (entry: Entry) => Json,
): (state: { readonly log: PersistentVector<Entry> }) => Json {
  // Keyframes keep old logs alive, so a WeakMap would keep a copy of each.
  const recent = new Map<PersistentVector<Entry>, Json>();
  return ({ log }) => {
    const list = recent.get(log) ?? log.slice(0).map(show);
    if (recent.size >= MAX_CACHED_LOGS) recent.clear();
    recent.set(log, list);
    return list;
  };
}

/** Several for each process of a large run. */
const MAX_CACHED_LOGS = 64;
