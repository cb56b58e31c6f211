/** What the cards of both editors show, and the edits of a log. */

import type { Json, ProcessId } from '../../../core/model/scenario.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';

export interface Card {
  readonly id: ProcessId;
  readonly fields: readonly CardField[];
  /** Why the card's values are refused. */
  readonly problem?: string | undefined;
}

export interface CardField {
  readonly name: string;
  /** A `log` is a list of whole numbers, with a text such as `[1,1,2]`. A `fixed` field can be changed only in the goal's text. */
  readonly kind: 'role' | 'log' | 'value' | 'fixed';
  /** Empty if it is not set. */
  readonly text: string;
  /** What it means to leave it empty. */
  readonly placeholder: string;
  readonly suggestions: readonly string[];
}

/** Of a key and its alias, a card has those that are set, or else the key. */
export function withoutTwins(
  fields: readonly CardField[],
  { fieldAliases = {} }: ProtocolDefinition,
): readonly CardField[] {
  const named = (name: string) => fields.find((field) => field.name === name);
  const twins = Object.entries(fieldAliases).flatMap(([name, key]) => {
    const alias = named(name);
    return alias && named(key) ? [alias.text === '' ? name : key] : [];
  });
  return fields.filter(({ name, text }) => text !== '' || !twins.includes(name));
}

export type LogEdit = 'add' | 'remove' | 'raise' | 'lower';

/** A list starts empty, so only its samples can tell a list of numbers from a list of texts. Those have no samples but `[]`. */
export function isLog(first: Json | undefined, samples: readonly string[]): boolean {
  const isOfNumbers = samples.length === 0 || samples.some((text) => /^\[\d/.test(text));
  return Array.isArray(first) && first.every(Number.isInteger) && isOfNumbers;
}

/** Reads `1 1 2`, `1,1,2` or `[1,1,2]`. Anything but a digit separates, as a phone's number keys have no blank. */
export function entriesIn(text: string): readonly number[] {
  return (text.match(/\d{1,9}/g) ?? []).map(Number);
}

export function logText(entries: readonly number[]): string {
  return `[${entries.join(',')}]`;
}

/** The log after an edit of the entry at `place`, and the place to go on from. A new entry repeats the one before it. */
export function editedLog(
  entries: readonly number[],
  place: number,
  edit: LogEdit,
): readonly [readonly number[], number] {
  const entry = entries[place];
  if (entry === undefined) return [edit === 'add' ? [1] : [], 0];
  if (edit === 'add') return [entries.toSpliced(place, 0, entry), place + 1];
  if (edit === 'remove') return [entries.toSpliced(place, 1), place];
  return [entries.with(place, Math.max(0, entry + (edit === 'raise' ? 1 : -1))), place];
}
