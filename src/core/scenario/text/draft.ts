/** The JSON form that the text parser builds, with the source line of each part. */
import { fail, ok, type Problem, type Result } from '../../base/result.ts';
import { quote, unknownWord } from '../../base/sentences.ts';
import type { Json } from '../../model/scenario.ts';
import { VERSION } from '../json/json-schema.ts';
import { isRecord } from '../json/json-values.ts';
import { type FieldKind, readField } from './fields.ts';
import { readWord, splitPair } from './words.ts';

type Branch = Record<string, unknown>;

/** Mutable, and private to one parse. */
export interface Draft {
  readonly json: Branch;
  readonly workload: Json[];
  readonly faults: Json[];
  readonly flaws: Json[];
  readonly marks: Json[];
  /** Maps a path in the JSON form to its line, from 1. */
  readonly lines: Map<string, number>;
}

export function createDraft(): Draft {
  const lists = { workload: [], faults: [], flaws: [], marks: [] };
  const json = Object.assign(emptyBranch(), { version: VERSION, ...lists });
  return { json, ...lists, lines: new Map() };
}

/** Sets the value at a path of up to three keys. Returns an error message if it is already set. */
export function put(draft: Draft, keys: readonly string[], value: Json, line: number): string | undefined {
  const last = keys.at(-1) ?? '';
  let branch = draft.json;
  for (const [depth, key] of keys.slice(0, -1).entries()) {
    branch[key] ??= emptyBranch();
    const inner = branch[key];
    if (!isRecord(inner)) return `${quote(key)} already has a value`;
    // The draft created this object, so it is safe to mutate.
    branch = inner as Branch;
    const parentPath = keys.slice(0, depth + 1).join('.');
    if (!draft.lines.has(parentPath)) draft.lines.set(parentPath, line);
  }
  const path = keys.join('.');
  const earlier = draft.lines.get(path);
  if (earlier !== undefined || branch[last] !== undefined) {
    return `${quote(last)} is already set${earlier === undefined ? '' : ` on line ${earlier}`}`;
  }
  branch[last] = value;
  draft.lines.set(path, line);
  return undefined;
}

/** Adds an entry to one of the lists. */
export function push(draft: Draft, list: 'workload' | 'faults' | 'flaws' | 'marks', entry: Json, line: number): void {
  if (!draft.lines.has(list)) draft.lines.set(list, line);
  draft.lines.set(`${list}[${draft[list].length}]`, line);
  draft[list].push(entry);
}

/**
 * Gives a problem the line of its nearest enclosing path. A problem in the code has a line already, which is offset.
 */
export function locate<Found extends Problem>(
  problem: Found,
  lines: ReadonlyMap<string, number>,
  header: number,
): Found {
  if (problem.line !== undefined) return { ...problem, line: problem.line + (lines.get(problem.path) ?? 1) - 1 };
  let path = problem.path;
  while (path !== '' && !lines.has(path))
    path = path.slice(0, Math.max(path.lastIndexOf('.'), path.lastIndexOf('['), 0));
  return { ...problem, line: lines.get(path) ?? header };
}

/** Parses `key=value` words. Each key must be known to `fields` and occur only once. */
export function readPairs(
  words: readonly string[],
  fields: (key: string) => FieldKind | undefined,
  known: readonly string[],
  what: string,
): Result<readonly (readonly [key: string, value: Json])[], string> {
  const pairs = new Map<string, Json>();
  for (const word of words) {
    const [written, raw] = splitPair(word);
    const name = written === '' ? ok('') : readWord(written);
    if (!name.ok) return name;
    const key = name.value;
    const kind = fields(key);
    if (kind === undefined) return fail(unknownWord(key, what, known));
    if (raw === undefined) {
      const [before = '', text] = [...pairs].at(-1) ?? [];
      if (kind === 'stored' && text !== undefined && typeof text !== 'string')
        return fail(
          `${quote(key)} follows the value of ${quote(before)}: write a list with commas, a text with blanks in quotes, and "=" after a name`,
        );
      return fail(
        typeof text === 'string' && (kind === 'word' || kind === 'stored') && !known.includes(key)
          ? `${quote(key)} follows the value of ${quote(before)}: put a text with blanks in quotes, and "=" after a name`
          : `${quote(key)} needs a value: ${key}=…`,
      );
    }
    if (pairs.has(key)) return fail(`${quote(key)} is said twice`);
    const value = readField(kind, raw);
    if (!value.ok) return fail(`${key}: ${value.error}`);
    pairs.set(key, value.value);
  }
  return ok([...pairs]);
}

/** Has no prototype, so that a word such as `constructor` finds nothing. */
function emptyBranch(): Branch {
  return Object.create(null) as Branch;
}
