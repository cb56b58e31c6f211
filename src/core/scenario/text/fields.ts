/** Converts a field's value between its text form and its JSON form, in which times are in ms. */
import { allOf, fail, ok, type Result } from '../../base/result.ts';
import { quote } from '../../base/sentences.ts';
import type { Json } from '../../model/scenario.ts';
import {
  printDuration,
  printDurations,
  printProbability,
  readDuration,
  readDurations,
  readProbability,
} from '../units.ts';
import { isPlainWord, looksConstant, printWord, readWord, splitList } from './words.ts';

/** `word?` may also be null; `cast` is a count or a list of ids; `stored` is any JSON. */
export type FieldKind =
  | 'duration'
  | 'durations'
  | 'probability'
  | 'integer'
  | 'number'
  | 'numbers'
  | 'boolean'
  | 'word'
  | 'word?'
  | 'cast'
  | 'stored';

const INTEGER = /^[+-]?\d{1,15}$/;
const JSON_NUMBER = /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?$/;
const CONSTANTS: ReadonlyMap<string, null | boolean> = new Map([
  ['null', null],
  ['true', true],
  ['false', false],
]);

export function readField(kind: FieldKind, raw: string): Result<Json, string> {
  switch (kind) {
    case 'duration': {
      const micros = readDuration(raw);
      return micros.ok ? ok(micros.value / 1_000) : micros;
    }
    case 'durations': {
      const range = readDurations(raw);
      return range.ok ? ok(range.value.map((micros) => micros / 1_000)) : range;
    }
    case 'number': {
      const number = readNumber(raw);
      return number === undefined ? fail(`${quote(raw)} is not a number`) : ok(number);
    }
    case 'numbers': {
      const ends = (raw.includes('..') ? raw.split('..') : [raw, raw]).map((end) => readNumber(end));
      const [low, high] = ends;
      return ends.length === 2 && low !== undefined && high !== undefined
        ? ok([low, high])
        : fail(`${quote(raw)} is no range, such as 150..300`);
    }
    case 'probability':
      return readProbability(raw);
    case 'integer':
      return INTEGER.test(raw)
        ? ok(Number(raw))
        : fail(
            `${quote(raw)} is not an integer${/[%$]|\d(?:ppm|bytes)/.test(raw) ? ', and that is not the unit of this setting' : ''}`,
          );
    case 'boolean':
      return raw === 'true' || raw === 'false' ? ok(raw === 'true') : fail(`${quote(raw)} is neither true nor false`);
    case 'word':
      return readWord(raw);
    case 'word?':
      return raw === 'null' ? ok(null) : readWord(raw);
    case 'cast':
      return INTEGER.test(raw) ? ok(Number(raw)) : ok(raw.split(','));
    case 'stored':
      return readStored(raw);
  }
}

/** `value` must match `kind`, as it does in the output of `toJson`. */
export function printField(kind: FieldKind, value: Json): string {
  if (kind === 'stored') return printStored(value);
  if (kind === 'durations' && Array.isArray(value)) return printDurations([micros(value[0]), micros(value[1])]);
  if (kind === 'numbers' && Array.isArray(value)) return value[0] === value[1] ? String(value[0]) : value.join('..');
  if (kind === 'duration') return printDuration(micros(value));
  if (kind === 'probability') return printProbability(Number(value));
  if (kind === 'cast' && Array.isArray(value)) return value.join(',');
  return typeof value === 'string' ? printWord(value) : String(value);
}

/** Accepts `80`, `0.5` and `80ms`, which is read as 80. */
function readNumber(raw: string): number | undefined {
  if (/^[+-]?\d{1,10}(?:\.\d{1,3})?$/.test(raw)) return Number(raw);
  const micros = readDuration(raw);
  return micros.ok ? micros.value / 1_000 : undefined;
}

/** Accepts `5`, `true`, `null`, `S2`, `1,1,4`, or JSON for anything else. */
function readStored(raw: string): Result<Json, string> {
  if (raw.startsWith('[') || raw.startsWith('{')) {
    try {
      // `JSON.parse` always returns JSON.
      return ok(JSON.parse(raw) as Json);
    } catch {
      return fail(`${quote(raw)} is no JSON (texts in straight quotes, no spaces between values)`);
    }
  }
  const items = allOf(splitList(raw).map(readScalar));
  return items.ok && items.value.length === 1 ? ok(items.value[0] ?? null) : items;
}

function readScalar(raw: string): Result<Json, string> {
  const constant = CONSTANTS.get(raw);
  if (constant !== undefined) return ok(constant);
  return JSON_NUMBER.test(raw) ? ok(Number(raw)) : readWord(raw);
}

function printStored(value: Json): string {
  if (!Array.isArray(value)) return printScalar(value);
  const plain = value.length > 1 && value.every((item) => typeof item !== 'object' || item === null);
  return plain ? value.map(printScalar).join(',') : JSON.stringify(value);
}

function printScalar(value: Json): string {
  if (typeof value !== 'string') return JSON.stringify(value);
  return isPlainWord(value) && !looksConstant(value) && !JSON_NUMBER.test(value) ? value : JSON.stringify(value);
}

function micros(ms: Json | undefined): number {
  return Math.round(Number(ms) * 1_000);
}
