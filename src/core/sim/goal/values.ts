/** Brings the data of states and events into the values of the language. */

import { own } from '../../base/own.ts';
import type { Ballot, Value } from '../../language/expression.ts';
import type { Json } from '../../model/scenario.ts';

export type Fields = Readonly<Record<string, Json>>;

/** Clients write `1` as a text. What the language has no type for is compared as a text. */
export function valueOfJson(json: Json): Value {
  if (typeof json === 'string') return /^-?\d{1,12}(?:\.\d+)?$/.test(json) ? Number(json) : json;
  if (typeof json === 'boolean') return String(json);
  if (typeof json === 'number' || json === null) return json;
  if (Array.isArray(json)) {
    const items = json.map(valueOfJson);
    return items.every((item) => typeof item === 'number') ? items : JSON.stringify(items);
  }
  const { round, process } = json as Fields;
  return typeof round === 'number' && typeof process === 'string' ? { round, process } : JSON.stringify(json);
}

/** Entries of a list count from 1, as in a log. A missing entry is null; a name that means nothing gives undefined. */
export function follow(json: Json | undefined, path: readonly string[]): Json | undefined {
  return path.reduce((outer, name) => {
    if (outer === null) return null;
    if (typeof outer !== 'object') return undefined;
    if (!Array.isArray(outer)) return own(outer as Fields, name);
    if (name === 'length') return outer.length;
    return /^[1-9]/.test(name) ? (outer[Number(name) - 1] ?? null) : undefined;
  }, json);
}

/** Reads `2.P1`. */
export function ballotIn(word: string): Ballot | undefined {
  const [, round, process] = /^(\d{1,12})\.(\p{L}\w*)$/u.exec(word) ?? [];
  return process === undefined ? undefined : { round: Number(round), process };
}

/** A path as a goal writes it: `S1.log[2]`. */
export function pathText(path: readonly string[]): string {
  return path.join('.').replace(/\.(\d+)/g, '[$1]');
}
