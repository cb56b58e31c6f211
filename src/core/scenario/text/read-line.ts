/**
 * Parses one line into the draft: the header, a statement or a timed line. The functions return an error message, or
 * undefined.
 */

import { own } from '../../base/own.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import { listed, quote, unknownWord } from '../../base/sentences.ts';
import { MARK_KINDS } from '../../model/mark.ts';
import type { Json } from '../../model/scenario.ts';
import { lineKey } from '../../sim/changes/rule-lines.ts';
import type { ProtocolDefinition } from '../../sim/protocol.ts';
import {
  HEADER_FIELDS,
  MARK_FIELDS,
  MODEL_FIELDS,
  NETWORK_FIELDS,
  OPTION_FIELDS,
  PLOT_FIELDS,
} from '../fault-syntax.ts';
import { optionNamed } from '../validate/check-options.ts';
import { type Draft, push, put, readPairs } from './draft.ts';
import type { FieldKind } from './fields.ts';
import { readTimedLine } from './read-timed-line.ts';
import { readVariedValues } from './varied-values.ts';
import { readWord, splitPair, withStraightQuotes } from './words.ts';

export const HEADER_HINT = 'the first line names the protocol, as in "raft processes=5"';

export const STATEMENTS = [
  'title',
  'notes',
  'origin',
  'name',
  'labels',
  'network',
  'model',
  'set',
  'initial',
  'break',
  'rule',
  'goal',
  'mark',
  'plot',
  'vary',
] as const;
type Statement = (typeof STATEMENTS)[number];
/** The statements suggested in error messages. `origin` is left out, because users do not type it. */
const SUGGESTED_STATEMENTS = STATEMENTS.filter((one) => one !== 'origin');

/** The header may contain protocol options as well as run settings. If a name is both, it means the setting. */
export function readHeader(
  [id = '', ...words]: readonly string[],
  draft: Draft,
  line: number,
  protocol: ProtocolDefinition | undefined,
): string | undefined {
  const isHeader = /^[A-Za-z]/.test(id) && !id.includes('=') && !isStatement(id);
  if (!isHeader) return HEADER_HINT;
  put(draft, ['protocol'], id, line);
  const known = [...Object.keys(HEADER_FIELDS), ...(protocol?.options ?? []).map((option) => option.id)];
  const kindOf = (key: string) => own<FieldKind>(HEADER_FIELDS, key) ?? optionKind(protocol, key);
  const pairs = readPairs(words, kindOf, known, 'no setting of a run');
  if (!pairs.ok) return pairs.error;
  for (const [key, value] of pairs.value)
    put(draft, Object.hasOwn(HEADER_FIELDS, key) ? [key] : ['options', key], value, line);
  return undefined;
}

function optionKind(protocol: ProtocolDefinition | undefined, key: string): FieldKind | undefined {
  const definition = protocol && optionNamed(protocol, key);
  return definition && OPTION_FIELDS[definition.kind];
}

export function readLine(
  words: readonly string[],
  draft: Draft,
  line: number,
  protocol: ProtocolDefinition | undefined,
): string | undefined {
  const [first = '', ...rest] = words;
  if (isStatement(first)) return readStatement(first, rest, draft, line, protocol);
  if (!first.startsWith('@') && first !== 'when')
    return unknownWord(first, 'nothing a line can begin with', [...SUGGESTED_STATEMENTS, '@time', 'when']);
  const timed = readTimedLine(words);
  if (!timed.ok) return timed.error;
  push(draft, timed.value.list, timed.value.entry, line);
  return undefined;
}

function isStatement(word: string): word is Statement {
  return STATEMENTS.some((statement) => statement === word);
}

function readStatement(
  statement: Statement,
  words: readonly string[],
  draft: Draft,
  line: number,
  protocol: ProtocolDefinition | undefined,
): string | undefined {
  if (words.length === 0) return `${statement} is followed by nothing`;
  switch (statement) {
    case 'title':
    case 'notes':
    case 'origin':
    case 'goal':
      return readQuoted(statement, words, draft, line);
    case 'name':
      return readNamedText(statement, words, draft, line);
    case 'rule':
      return readNamedText(statement, withLineKey(words), draft, line);
    case 'labels':
      return put(draft, ['labels'], words.join(' '), line);
    case 'network':
      return putPairs(words, NETWORK_FIELDS, 'no setting of the network', ['network'], draft, line);
    case 'model':
      return putPairs(words, MODEL_FIELDS, 'no setting of the model', ['model'], draft, line);
    case 'set':
      return readOptions(words, draft, line, protocol);
    case 'initial':
      return readInitial(words, draft, line);
    case 'mark': {
      const mark = readMark(words);
      if (!mark.ok) return mark.error;
      push(draft, 'marks', mark.value, line);
      return undefined;
    }
    case 'plot':
      if (!words[0]?.includes('=')) return 'plot is followed by named settings: plot measure="count send" seeds=40';
      return putPairs(words.map(withTextQuoted), PLOT_FIELDS, 'no setting of a plot', ['plot'], draft, line);
    case 'vary':
      return readVaried(words, draft, line);
    case 'break':
      for (const flaw of words) push(draft, 'flaws', flaw, line);
      return undefined;
  }
}

function readQuoted(
  key: 'title' | 'notes' | 'origin' | 'goal',
  words: readonly string[],
  draft: Draft,
  line: number,
): string | undefined {
  const [word = '', ...more] = words;
  if (word.startsWith('"') && more.length > 0)
    return `${quote(more.join(' '))} stands after the closing quote of the ${key}: move it inside, or put # before it`;
  if (!word.startsWith('"')) return `${key} is followed by one text in straight quotes: ${key} "…"`;
  const text = readWord(word);
  return text.ok ? put(draft, [key], text.value, line) : text.error;
}

/** Parses `set heartbeat=50ms`, or `set S3 …` for one process. Unknown options are reported later, by `parseJson`. */
function readOptions(
  words: readonly string[],
  draft: Draft,
  line: number,
  protocol: ProtocolDefinition | undefined,
): string | undefined {
  const [first = ''] = words;
  const isPerProcess = !first.includes('=');
  if (isPerProcess && words.length === 1) return `set ${first} is followed by nothing`;
  const kindOf = (key: string): FieldKind => optionKind(protocol, key) ?? 'word';
  const known = protocol?.options.map(({ id }) => id) ?? [];
  const pairs = readPairs(isPerProcess ? words.slice(1) : words, kindOf, known, '');
  const [unknown] = words.map(splitPair).find(([key, value]) => value && !optionKind(protocol, key)) ?? [];
  if (!pairs.ok && protocol && unknown) return unknownWord(unknown, `no option of ${protocol.id}`, known);
  return pairs.ok ? putAll(pairs.value, isPerProcess ? ['options', first] : ['options'], draft, line) : pairs.error;
}

const USAGE = {
  name: 'name is followed by a process and one text in straight quotes: name S1 "Coordinator"',
  rule: 'rule is followed by its id and one expression in straight quotes: rule up-to-date "lastIndex >= myLastIndex"',
};

/** In a rule for one process, `rule S2 up-to-date "…"`, joins the process and the id into the key `S2.up-to-date`. */
function withLineKey(words: readonly string[]): readonly string[] {
  const [process = '', id = '', text = '', ...more] = words;
  const isForOne = /^\w+ [\w-]+ "/.test(`${process} ${id} ${text}`);
  return isForOne ? [lineKey(id, process), text, ...more] : words;
}

function readNamedText(
  statement: keyof typeof USAGE,
  [id = '', word = '', ...more]: readonly string[],
  draft: Draft,
  line: number,
): string | undefined {
  if (id.startsWith('"') || !word.startsWith('"') || more.length > 0) return USAGE[statement];
  const text = readWord(word);
  return text.ok ? put(draft, [`${statement}s`, id], text.value, line) : text.error;
}

function readMark([kind = '', ...words]: readonly string[]): Result<Json, string> {
  if (/[="]/.test(kind)) return fail(`mark is followed by its kind${listed(MARK_KINDS)}: mark say at=start text="…"`);
  if (words.some((word) => /^"(?!.*"=)/.test(word)))
    return fail(`each field of a mark has a name: mark ${kind} at="first crash" text="…"`);
  const pairs = readPairs(
    words.map(withTextQuoted),
    (key) => own<FieldKind>(MARK_FIELDS, key),
    Object.keys(MARK_FIELDS),
    'no field of a mark',
  );
  if (pairs.ok && !pairs.value.some(([key]) => key === 'at'))
    return fail('a mark needs its moment: at=start, at=end, or an event as in at="first crash"');
  return pairs.ok ? ok({ kind, ...Object.fromEntries(pairs.value) }) : pairs;
}

/**
 * Straightens curly quotes around a pair's value. A value without spaces, as in Chinese, parses as one word even in
 * curly quotes, so the repair step would never run on it.
 */
function withTextQuoted(pair: string): string {
  return pair.replace(/(?<==).*/, withStraightQuotes);
}

function readVaried(words: readonly string[], draft: Draft, line: number): string | undefined {
  const setting = readWord(words[0] ?? '');
  if (!setting.ok) return setting.error;
  const read = readVariedValues(words.slice(1));
  if (!read.ok) return read.error;
  const name = setting.value;
  const values = read.value;
  if (values.length === 0 || /[=:]/.test(name) || words[1] === '=')
    return 'vary is followed by a setting and its values: vary loss 0% 10% 20%';
  return put(draft, ['plot', 'vary', name], values, line);
}

function readInitial([process = '', ...words]: readonly string[], draft: Draft, line: number): string | undefined {
  if (process.includes('=') || words.length === 0)
    return 'initial names a process and what it stores: initial S1 term=6';
  const pairs = readPairs(words, () => 'stored', [], '');
  return pairs.ok ? putAll(pairs.value, ['initial', process], draft, line) : pairs.error;
}

function putPairs(
  words: readonly string[],
  fields: Readonly<Record<string, FieldKind>>,
  what: string,
  at: readonly string[],
  draft: Draft,
  line: number,
): string | undefined {
  const pairs = readPairs(
    words,
    (key) => (Object.hasOwn(fields, key) ? fields[key] : undefined),
    Object.keys(fields),
    what,
  );
  return pairs.ok ? putAll(pairs.value, at, draft, line) : pairs.error;
}

function putAll(
  pairs: readonly (readonly [string, Json])[],
  at: readonly string[],
  draft: Draft,
  line: number,
): string | undefined {
  for (const [key, value] of pairs) {
    const error = put(draft, [...at, key], value, line);
    if (error !== undefined) return error;
  }
  return undefined;
}
