/** What a process's card shows, for goals. Each field is computed only when a goal names it. */

import type { PersistentVector } from '../../base/persistent-vector.ts';
import type { Json, ProcessId } from '../../model/scenario.ts';

/** undefined is `none`. */
type Read<State> = (state: State) => Json | undefined;

type PlainField<State> = {
  [Name in keyof State & string]: State[Name] extends Json | undefined ? Name : never;
}[keyof State & string];

/** Names of state fields, and records of derived ones. */
export type CardFields<State> = readonly (PlainField<State> | Readonly<Record<string, Read<State>>>)[];

export function readersOf<State extends Readonly<Record<string, Json>>>(
  fields: CardFields<State>,
): readonly (readonly [name: string, read: Read<State>])[] {
  return fields.flatMap<readonly [string, Read<State>]>((field) =>
    typeof field === 'string' ? [[field, (state) => state[field]]] : Object.entries(field),
  );
}

/** A set has one spelling, whatever the order of arrival: S2 before S10. Symmetry reduction relies on that. */
export function processSet(processes: readonly ProcessId[]): readonly ProcessId[] {
  return [...new Set(processes)].sort((a, b) => a.length - b.length || (a < b ? -1 : 1));
}

/** A log as a list, which is copied only after it has changed. */
export function logField<State, Entry>(
  logOf: (state: State) => PersistentVector<Entry>,
  show: (entry: Entry) => Json,
): Read<State> {
  // Keyframes keep old logs alive, so a WeakMap would keep a copy of each.
  const recent = new Map<PersistentVector<Entry>, Json>();
  return (state) => {
    const log = logOf(state);
    const list = recent.get(log) ?? log.slice(0).map(show);
    if (recent.size >= MAX_CACHED_LOGS) recent.clear();
    recent.set(log, list);
    return list;
  };
}

/** Several for each process of a large run. */
const MAX_CACHED_LOGS = 64;

/** Cards show durations in ms, and states hold µs. */
export function asMs(duration: number | undefined): number | undefined {
  return duration === undefined ? undefined : Math.round(duration) / 1_000;
}
