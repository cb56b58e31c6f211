/** Reads one typed number, time or list. A text with two readings, or with none, gets a sentence that says why. */

import * as strings from '#strings/practice.ts';
import { fail, ok, type Result } from '../../core/base/result.ts';
import { readDuration } from '../../core/scenario/units.ts';
import type { ShortForm } from './question.ts';

export type TypedForm = Exclude<ShortForm, { readonly choices: unknown }>;

type Read = Result<string, string>;

/** These keep an answer small enough for a link and for an LMS. */
const MAX_FIELD_LENGTH = 40;
const MAX_DIGITS = 6;

/** The units of `readDuration`, as people write them in the lab's languages. */
const UNITS = [
  ['us', /^(?:[uμ]s|microseconds?|microsegundos?|微秒)$/],
  ['ms', /^(?:ms|msecs?|millis|milliseconds?|milisegundos?|毫秒)$/],
  ['s', /^(?:s|se[cg]s?|seconds?|segundos?|秒)$/],
  ['min', /^(?:mins?|minutes?|minutos?|分钟)$/],
] as const;

/** `1,250` and `1.250`: each is 1250 in some countries and 1.25 in others. */
const MAYBE_THOUSANDS = /^[1-9]\d{0,2}[.,]\d{3}(?!\d)/;

export function readField({ kind, length }: TypedForm, label: string, typed: string): Read {
  if (typed.trim().length > MAX_FIELD_LENGTH) return fail(strings.isTooLong);
  // Normalizing would turn 2² into 22.
  const [raised] = /\p{No}+/u.exec(typed) ?? [];
  if (raised !== undefined) return fail(strings.isNotUnderstood(raised));
  const text = withoutLabel(plain(typed), label);
  if (text === '') return fail(strings.isEmpty);
  if (kind === 'time') return readTime(text);
  return kind === 'number' ? readWhole(withoutBrackets(text)) : readList(text, length);
}

/** Without wide digits, invisible marks, capitals, a leading `=` and a full stop, and with one kind of minus. */
function plain(text: string): string {
  return text
    .normalize('NFKC')
    .toLowerCase()
    .replace(/\p{Cf}/gu, '')
    .replace(/[\u2010-\u2015−]/g, '-')
    .replaceAll('。', '.')
    .replaceAll('、', ',')
    .replace(/^[\s=]+|(?<=[^.])\.\s*$/g, '')
    .trim();
}

/** `a=3` in the field of event a. In `a=1 b=2` the letters name a vector's entries instead. */
function withoutLabel(text: string, label: string): string {
  const [, name, rest = ''] = /^(\w+)\s*[:=]\s*([^:=]*)$/.exec(text) ?? [];
  return name === label ? rest : text;
}

/** `<`, `>` and `|` count only in pairs, because `<4` is a comparison. */
function withoutBrackets(text: string): string {
  return (
    /^(?:<.*>|\|.*\|)$/.test(text) ? text.slice(1, -1) : text.replace(/^[[({⟨\u3008【]|[\])}⟩\u3009】]$/g, '')
  ).trim();
}

function readWhole(text: string): Read {
  if (MAYBE_THOUSANDS.test(text)) return fail(strings.mayBeThousands(text));
  const [, digits] = /^\+?(\d+)(?:\.0+)?$/.exec(text) ?? [];
  if (digits !== undefined) return digits.length > MAX_DIGITS ? fail(strings.isTooLong) : ok(String(Number(digits)));
  if (/^-\s*\d+$/.test(text)) return fail(strings.isNegative);
  return fail(/^[+-]?\d*[.,]\d+$/.test(text) ? strings.isNotWhole(text) : whyNoNumber(text));
}

function whyNoNumber(text: string): string {
  if (text === '') return strings.numberIsMissing;
  if (/^\d+(?:[\s,;]+\d+)+$/.test(text)) return strings.isSeveralNumbers;
  return strings.isNotUnderstood(/\p{L}{2,}/u.exec(text)?.[0] ?? text);
}

function readList(text: string, length: number | undefined): Read {
  const inner = withoutBrackets(text);
  const isNone = inner === '' ? text.length > 1 : ['none', 'empty', '∅', strings.none.toLowerCase()].includes(inner);
  const entries = isNone ? ok([]) : entriesOf(inner);
  if (!entries.ok) return entries;
  const numbers: string[] = [];
  for (const entry of entries.value) {
    const number =
      /^0\d\d$/.test(entry) && entries.value.length > 1 ? fail(strings.mayBeThousands(text)) : readWhole(entry);
    if (!number.ok) return number;
    numbers.push(number.value);
  }
  if (text === '0' && length === undefined) return fail(strings.mayBeEmpty);
  // `114` is more likely a list without its spaces than one entry. In brackets, an entry may have two digits.
  if (numbers.length === 1 && (inner === text ? /\d\d/ : /\d{3}/).test(inner)) return fail(strings.mayBeSeveral(inner));
  return numbers.length === (length ?? numbers.length)
    ? ok(`[${numbers.join(',')}]`)
    : fail(strings.hasNumbers(numbers.length));
}

/** Splits at one kind of separator. All entries or none are labelled, as in `A:1 B:2`. */
function entriesOf(list: string): Result<readonly string[], string> {
  const text = list
    .replace(/\s*([,;|/:=])\s*/g, '$1')
    .replace(/\s+/g, ' ')
    .replace(/[,;]$/, '');
  // A phone's keypad may have only the point.
  const [separator = '.', other] = new Set(text.match(/[ ,;|/]/g));
  if (other !== undefined) return fail(/\p{L}{2}/u.test(text) ? whyNoNumber(text) : strings.hasMixedSeparators);
  const entries = text.split(separator);
  if (!entries.every((entry) => /^[a-c][:=]/.test(entry))) return ok(entries);
  const isInOrder = entries.every((entry, place) => entry[0] === 'abc'[place]);
  return isInOrder ? ok(entries.map((entry) => entry.slice(2))) : fail(strings.labelsAreOutOfOrder);
}

/** A bare number is in ms. The decimal mark is a point or a comma. */
function readTime(text: string): Read {
  const [, sign, amount, word = ''] = /^([+-]?)\s*([\d\s.,'’]*\d)\s*(\p{L}*)$/u.exec(text) ?? [];
  if (amount === undefined) return fail(strings.isNotUnderstood(text));
  const unit = word === '' ? 'ms' : UNITS.find(([, spellings]) => spellings.test(word))?.[0];
  if (unit === undefined) return fail(strings.isNotUnderstood(word));
  // No run lasts a thousand seconds, and the lab itself writes 1.250 s.
  if (unit !== 's' && MAYBE_THOUSANDS.test(amount)) return fail(strings.mayBeThousands(amount));
  const [, grouped, decimals = '0'] = /^(\d*|[1-9]\d{0,2}(?:[\s'’]\d{3})+)(?:[.,](\d+))?$/.exec(amount) ?? [];
  if (grouped === undefined) return fail(whyNoNumber(amount));
  const whole = Number(grouped.replace(/\D/g, ''));
  // Somebody who writes 0.25 or 1.5 may well think in seconds.
  if (word === '' && whole < 10 && Number(decimals) > 0) return fail(strings.needsAUnit(text));
  const read = readDuration(`${sign}${whole}.${decimals}${unit}`);
  return read.ok ? ok(`${read.value / 1000} ms`) : fail(strings.isTooLong);
}
