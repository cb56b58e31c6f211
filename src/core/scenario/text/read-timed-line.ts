/** Parses lines that start with a time or a condition: `@3s..5s crash leader`, `when "respond write" C2 read x`. */
import { own } from '../../base/own.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import { quote, unknownWord } from '../../base/sentences.ts';
import { abridged } from '../../base/words.ts';
import type { FaultKind, Json } from '../../model/scenario.ts';
import { isAddress } from '../../sim/staging/lines.ts';
import { FAULT_SYNTAX, type FaultSyntax, FILTERING, WHEN_FIELDS } from '../fault-syntax.ts';
import { FAULT_KINDS, OPERATIONS } from '../json/json-schema.ts';
import { readDuration, readDurations } from '../units.ts';
import { readPairs } from './draft.ts';
import type { FieldKind } from './fields.ts';
import { readWord, splitPair } from './words.ts';

type Entry = Readonly<Record<string, Json>>;
/** `at` and `until`, or `when`, `after` and `for`. */
type Times = Entry;

type Target = Exclude<FaultSyntax['target'], 'nothing'>;
type TimedLine = { readonly list: 'faults' | 'workload'; readonly entry: Entry };

export const CAS_FIELDS: Readonly<Record<string, FieldKind>> = { expected: 'word?', value: 'word' };
const LINK = /^([^-]+)(->|-)([^->]+)$/;

export function readTimedLine(words: readonly string[]): Result<TimedLine, string> {
  const [first = '', ...rest] = words;
  if (first === 'when') return readConditional(rest);
  const times = readTimes(first.slice(1));
  if (!times.ok) return times;
  return rest.length === 0 ? fail(`nothing is said to happen at ${first.slice(1)}`) : readAction(times.value, rest);
}

function readConditional([condition = '', ...words]: readonly string[]): Result<TimedLine, string> {
  if (!condition.startsWith('"') || words.length === 0)
    return fail(
      'when is followed by a condition in straight quotes, and then a fault or a request: when "send" crash it',
    );
  const when = readWord(condition);
  if (!when.ok) return when;
  // The third word of a request may be a key that is called `after`.
  const isWhenField = (word: string, place: number) =>
    isSetting(word, WHEN_FIELDS) && !OPERATIONS.some((op) => op === words[place - 1]);
  const whenFields = readPairs(words.filter(isWhenField), (key) => own(WHEN_FIELDS, key), [], '');
  if (!whenFields.ok) return whenFields;
  return readAction(
    { when: when.value, ...Object.fromEntries(whenFields.value) },
    words.filter((word, place) => !isWhenField(word, place)),
  );
}

export function isSetting(word: string, fields: Readonly<Record<string, FieldKind>>): boolean {
  return word.includes('=') && Object.hasOwn(fields, splitPair(word)[0]);
}

function readAction(times: Times, rest: readonly string[]): Result<TimedLine, string> {
  const [verb = '', target] = rest;
  if (isFaultKind(verb)) return inList('faults', readFault(verb, times, rest.slice(1)));
  const isRequest = verb.startsWith('every=') || /^C\d+$/.test(verb) || OPERATIONS.some((op) => op === target);
  if (isRequest) return inList('workload', readRequest(times, rest));
  if (target !== undefined && isFaultKind(target))
    return fail(`the fault comes before its target: ${target} ${abridged(verb, 40)}`);
  if (OPERATIONS.some((op) => op === verb)) return fail(`a request names its client first: C1 ${verb} x`);
  return fail(unknownWord(verb, 'nothing one can do to a run', FAULT_KINDS));
}

function inList(list: TimedLine['list'], entry: Result<Entry, string>): Result<TimedLine, string> {
  return entry.ok ? ok({ list, entry: entry.value }) : entry;
}

function isFaultKind(word: string): word is FaultKind {
  return Object.hasOwn(FAULT_SYNTAX, word);
}

/** The results are in ms. */
function readTimes(text: string): Result<Times, string> {
  if (!text.includes('..')) {
    const at = readDuration(text);
    return at.ok ? ok({ at: at.value / 1_000 }) : at;
  }
  const range = readDurations(text);
  return range.ok ? ok({ at: range.value[0] / 1_000, until: range.value[1] / 1_000 }) : range;
}

function readFault(kind: FaultKind, times: Times, words: readonly string[]): Result<Entry, string> {
  const syntax = FAULT_SYNTAX[kind];
  const settings = { ...syntax.fields, ...WHEN_FIELDS };
  const [first = '='] = words;
  const isFilter = FILTERING.includes(kind) && !isAddress(first) && !first.includes('=');
  const isOfTarget = (word: string, place: number) => (isFilter || place === 0) && !isSetting(word, settings);
  const targetText = words.filter(isOfTarget).join(' ');
  const rest = words.filter((word, place) => !isOfTarget(word, place));
  if (times.until !== undefined && !syntax.lasting && !isFilter)
    return fail(`${kind} happens at one instant: it has no end`);
  if (syntax.target === 'nothing' && targetText !== '') return fail(`${kind} acts on the whole run: it has no target`);
  if (syntax.target !== 'nothing' && first.includes('='))
    return fail(`${kind} needs a target, such as ${exampleOf(syntax.target)}`);
  const target = syntax.target === 'nothing' ? ok({}) : readTarget(targetText, syntax.target);
  if (!target.ok) return target;
  const known = Object.keys(syntax.fields);
  const fields = readPairs(rest, (key) => own(settings, key), known, `no setting of ${kind}`);
  if (!fields.ok && syntax.lasting && rest.some((word) => /^(?:until|till)\b/i.test(word)))
    return fail('a fault ends at a time, as in @1s..3s, or at a condition, with ends="…"');
  const [stray = '='] = rest;
  if (!fields.ok && syntax.target !== 'nothing' && known.length === 0 && !stray.includes('='))
    return fail(
      `${fields.error}: each ${kind} has its own line, as in @1s${syntax.lasting ? '..3s' : ''} ${kind} ${exampleOf(syntax.target)}`,
    );
  if (!fields.ok) return fields;
  return ok({ kind, ...times, ...target.value, ...Object.fromEntries(fields.value) });
}

function readTarget(targetText: string, target: Target): Result<Entry, string> {
  switch (target) {
    case 'process':
      return ok({ process: targetText });
    case 'message':
      return ok({ message: targetText });
    case 'groups':
      return ok({ groups: targetText.split('/').map((group) => group.split(',')) });
    case 'link': {
      const [, from, arrow, to] = LINK.exec(targetText) ?? [];
      if (from === undefined || to === undefined)
        return fail(`${quote(targetText)} is no link, such as ${exampleOf(target)}`);
      return ok({ from, to, ...(arrow === '->' ? { bothWays: false } : {}) });
    }
  }
}

function exampleOf(target: Target): string {
  switch (target) {
    case 'process':
      return 'S1';
    case 'message':
      return 'S1-S2.17';
    case 'groups':
      return 'S1,S2/S3';
    case 'link':
      return 'S1-S2 (or S1->S2 for one way)';
  }
}

function readRequest(times: Times, words: readonly string[]): Result<Entry, string> {
  const repeated = words[0]?.startsWith('every=') ? words[0].slice('every='.length) : undefined;
  const [client, op, ...operands] = repeated === undefined ? words : words.slice(1);
  const [operand = '', ...rest] = operands;
  // Whether the scenario's code declares the operation is checked later.
  const isOwn = !OPERATIONS.some((one) => one === op) && operands.every((word) => word.includes('='));
  if (client === undefined || op === undefined || (operands.length === 0 && !isOwn)) {
    return fail('a request names a client, an operation and a key: C1 write x=1');
  }
  const when = readWhen(times, repeated);
  if (!when.ok) return when;
  const via = rest.find((word) => !isOwn && word.startsWith('via='));
  const others = rest.filter((word) => word !== via);
  const values = isOwn ? readArguments(operands) : readValues(op, operand, others);
  return values.ok
    ? ok({ ...when.value, client, op, ...values.value, ...(via && { via: via.slice('via='.length) }) })
    : values;
}

function readWhen(times: Times, repeated: string | undefined): Result<Entry, string> {
  const { at, ...others } = times;
  const hasEnd = (times.until ?? times.for) !== undefined;
  if (!hasEnd && repeated === undefined) return ok(times);
  if (!hasEnd) return fail(`a repeated request needs an end: ${at === undefined ? 'for=1s' : '@1s..9s every=100ms'}`);
  if (repeated === undefined) return fail('a request from one time to another needs an interval: every=100ms');
  const every = readDuration(repeated);
  if (!every.ok) return fail(`every: ${every.error}`);
  return ok({ ...(at !== undefined && { from: at }), ...others, every: every.value / 1_000 });
}

function readArguments(words: readonly string[]): Result<Entry, string> {
  const pairs = readPairs(words, () => 'stored', [], '');
  return pairs.ok ? ok({ args: Object.fromEntries(pairs.value) }) : pairs;
}

function readValues(op: string, operand: string, rest: readonly string[]): Result<Entry, string> {
  const [rawKey, rawValue] = splitPair(operand);
  const key = readWord(rawKey);
  if (!key.ok) return fail(`key: ${key.error}`);
  const value = rawValue === undefined ? undefined : readWord(rawValue);
  if (value?.ok === false) return fail(`value: ${value.error}`);
  const [stray] = rest;
  if (op !== 'cas' && stray !== undefined) return fail(strayWordMessage(op, rawKey, rawValue, stray));
  const fields = op === 'cas' && value === undefined ? CAS_FIELDS : {};
  const pairs = readPairs(rest, (name) => own(fields, name), Object.keys(fields), `no setting of ${op}`);
  if (!pairs.ok) return pairs;
  return ok({
    key: key.value,
    ...(value === undefined ? {} : { value: value.value }),
    ...Object.fromEntries(pairs.value),
  });
}

/** The message for an extra word. `write x 1` may be missing its `=`, or the quotes around a key with a space. */
function strayWordMessage(op: string, key: string, value: string | undefined, stray: string): string {
  if (op === 'read' || stray.includes('='))
    return `${quote(stray)} is one word too many: each operation has one key and its own line${value === undefined ? '; put a key with blanks in quotes' : ''}`;
  return value === undefined
    ? `${quote(stray)} follows the key without "=": write ${abridged(`${key}=${stray}`, 40)}, and put a key with blanks in quotes`
    : `${quote(stray)} follows the value: put a value with blanks in quotes, and # before a comment`;
}
