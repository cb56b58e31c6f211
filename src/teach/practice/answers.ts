/** Reads answers as people type them, into one spelling that is the same in every language. */

import * as strings from '#strings/practice.ts';
import { fail, ok, type Result } from '../../core/base/result.ts';
import { joined } from '../../core/base/words.ts';
import { readDuration } from '../../core/scenario/units.ts';
import type { Form } from './question.ts';

type TypedForm = Exclude<Form, { readonly choices: unknown }>;

export interface Unreadable {
  /** The place of the field. */
  readonly field: number;
  readonly message: string;
}

/** Keeps an answer small enough for a link and for an LMS. */
export const MAX_FIELD_LENGTH = 40;

/** `entries` are the ids of the pressed choices, or the text of each field. */
export function readAnswer(form: Form, entries: readonly string[]): Result<string, Unreadable> {
  if ('choices' in form) {
    const chosen = form.choices.map(({ id }) => id).filter((id) => entries.includes(id));
    return chosen.length > 0 ? ok(joinChoices(chosen)) : fail({ field: 0, message: strings.chooseOne });
  }
  const values: string[] = [];
  for (const [field, label] of form.labels.entries()) {
    const value = readField(form, plain(entries[field] ?? ''));
    if (value === undefined)
      return fail({
        field,
        message: joined([label ? strings.cannotReadField(label) : strings.cannotRead, hintFor(form)]),
      });
    values.push(value);
  }
  return ok(joinFields(form.labels, values));
}

export function joinChoices(ids: readonly string[]): string {
  return ids.join(', ');
}

export function joinFields(labels: readonly string[], values: readonly string[]): string {
  return values.map((value, field) => (labels[field] ? `${labels[field]}=${value}` : value)).join('; ');
}

/** The reverse of `joinChoices` and `joinFields`. */
export function partsOf(form: Form, answer: string): readonly string[] {
  return 'choices' in form ? answer.split(', ') : answer.split('; ').map((field) => field.replace(/^\w+=/, ''));
}

/** In the page's language. */
export function answerWords(form: Form, answer: string): string {
  return form.kind === 'choice' ? (form.choices.find(({ id }) => id === answer)?.words ?? answer) : answer;
}

/** What to type. */
export function hintFor({ kind, length }: TypedForm): string {
  if (kind === 'list') return length === undefined ? strings.typeAList : strings.typeAVector(length);
  return kind === 'time' ? strings.typeATime : strings.typeANumber;
}

/** Without wide digits, invisible marks, capitals, a leading `=` and a full stop. */
function plain(text: string): string {
  const normal = text.normalize('NFKC').replace(/\p{Cf}/gu, '');
  return normal.toLowerCase().replace(/^[\s=]+|[\s.。]+$/g, '');
}

function readField({ kind, length }: TypedForm, text: string): string | undefined {
  if (kind === 'time') return readTime(text);
  const numbers = readNumbers(text);
  if (kind === 'number') return numbers?.length === 1 ? String(numbers[0]) : undefined;
  // `1144` is more likely a list without its spaces than one number.
  if (/^\d{2,}$/.test(text)) return undefined;
  return numbers && numbers.length === (length ?? numbers.length) ? `[${numbers.join(',')}]` : undefined;
}

/** In any brackets or none, with anything usual between them, and perhaps labelled `A:1 B:2`. */
function readNumbers(text: string): readonly number[] | undefined {
  if (['none', 'empty', '∅', '[]', '()', strings.none.toLowerCase()].includes(text)) return [];
  const inner = text.replace(/^[[({<⟨〈【]|[\])}>⟩〉】]$/g, '');
  const isInOrder = 'abc'.startsWith(inner.replace(/[^a-z]/g, ''));
  const unlabelled = isInOrder ? inner.replace(/[a-c]\s*[:=]/g, ' ') : inner;
  // A phone's keypad may have only the point.
  const words = unlabelled.split(/^[\d.]+$/.test(inner) ? '.' : /[\s,;|/、]+/).filter(Boolean);
  return words.length > 0 && words.every((word) => /^\d{1,6}$/.test(word)) ? words.map(Number) : undefined;
}

/** A bare number is in ms. A comma is a decimal point in seconds, and separates thousands in ms. */
function readTime(text: string): string | undefined {
  const compact = text
    .replace(/\s/g, '')
    .replace(/^[−–]/, '-')
    .replace(/milliseconds?$/, 'ms')
    .replace(/sec(?:onds?)?$/, 's');
  const inSeconds = /\ds$/.test(compact);
  const number = compact.replace(inSeconds ? /$^/ : /,(?=\d{3}(?!\d))/g, '').replace(',', '.');
  const read = readDuration(/\d$/.test(number) ? `${number}ms` : number);
  return read.ok ? `${read.value / 1000} ms` : undefined;
}
