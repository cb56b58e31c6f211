/** JSON that keeps 64-bit integers. As doubles, two Snowflake IDs or timestamps in ns would round to the same value. */
import type { Json } from '../../core/model/scenario.ts';

/** A large integer is held as a string of its digits after this noncharacter, which Unicode keeps for internal use. */
const SENTINEL = '\ufdd0';
const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;
const QUOTED_INTEGER = new RegExp(`(?<!\\\\)"${SENTINEL}(-?\\d+)"`, 'g');

/** Throws like `JSON.parse`. */
export function parseExact(text: string): Json {
  const value: Json = JSON.parse(text);
  if (!/\d{16}/.test(text)) return value;
  const isLarge = (token: string): boolean => /^-?\d+$/.test(token) && !Number.isSafeInteger(Number(token));
  return JSON.parse(text.replace(STRING_OR_NUMBER, (token) => (isLarge(token) ? `"${SENTINEL}${token}"` : token)));
}

export function stringifyExact(value: Json, indent?: number): string {
  const text = JSON.stringify(value, null, indent);
  return text.includes(SENTINEL) ? text.replace(QUOTED_INTEGER, '$1') : text;
}

export function hasLargeInteger(value: Json): boolean {
  return JSON.stringify(value).includes(SENTINEL);
}

/** Equal values have the same text, whatever the order of their fields. */
export function canonicalText(value: Json): string {
  if (isJsonList(value)) return `[${value.map(canonicalText).join(',')}]`;
  if (!isJsonObject(value)) return stringifyExact(value);
  const fields = Object.entries(value).map(([name, field]) => `${JSON.stringify(name)}:${canonicalText(field)}`);
  return `{${fields.sort().join(',')}}`;
}

export function isJsonList(value: Json | undefined): value is readonly Json[] {
  return Array.isArray(value);
}

export function isJsonObject(value: Json | undefined): value is { readonly [field: string]: Json } {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
