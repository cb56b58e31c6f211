/** JSON as short lines of path and value. */
import { abridged } from '../../core/base/words.ts';
import type { Json } from '../../core/model/scenario.ts';

export interface PayloadRow {
  /** E.g. `entries[0].term`; empty: the value itself. */
  readonly path: string;
  readonly value: string;
}

/** Further rows are counted but not shown. */
const MAX_ROWS = 40;
const LONGEST_VALUE = 600;

export function payloadRows(json: Json): { readonly rows: readonly PayloadRow[]; readonly leftOut: number } {
  const rows: PayloadRow[] = [];
  for (const row of flatten(json, '')) if (rows.push(row) === MAX_ROWS) break;
  return { rows, leftOut: countRows(json) - rows.length };
}

function countRows(json: Json): number {
  if (json === null || typeof json !== 'object') return 1;
  return Object.values(json).reduce<number>((sum, value) => sum + countRows(value), 0) || 1;
}

function* flatten(json: Json, path: string): Generator<PayloadRow> {
  if (json === null || typeof json !== 'object') {
    yield { path, value: json === null ? '–' : abridged(String(json), LONGEST_VALUE) };
    return;
  }
  const entries: readonly (readonly [string, Json])[] = Array.isArray(json)
    ? json.map((value: Json, index) => [`${path}[${index}]`, value] as const)
    : Object.entries(json).map(([key, value]) => [path === '' ? key : `${path}.${key}`, value as Json] as const);
  if (entries.length === 0) yield { path, value: Array.isArray(json) ? 'none' : 'empty' };
  for (const [below, value] of entries) yield* flatten(value, below);
}
