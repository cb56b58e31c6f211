/** Formats lists, counts and times for sentences. */

import { asSaid, type Like, madeOf, rewritten, Said, say, type Words } from '#say';

/** `S1, S2 and S3`. */
export function listOf(items: readonly string[]): string;
export function listOf(items: readonly Words[]): Words;
export function listOf(items: readonly Words[]): Words {
  if (items.length < 2) return separated(items, '');
  return separated([separated(items.slice(0, -1), ', '), ...items.slice(-1)], ' and ');
}

/** Like an array's `join`, but it keeps the items' data. */
export function separated(items: readonly Words[], separator: string): Words {
  const text = items.join(separator);
  if (!items.some((one) => one instanceof Said)) return text;
  return madeOf(
    text,
    items.map((one) => say`${one}`),
  );
}

/** `1 vote`, `2 votes`. */
export function count(number: number, noun: string): string {
  return `${number} ${noun}${number === 1 ? '' : 's'}`;
}

/** Cuts out the middle of a text longer than `max`. Appends can make values too long for the page to lay out. */
export function abridged(text: string, max = 100): string {
  if (text.length <= max) return text;
  return `${text.slice(0, max / 2)}…${text.slice(-max / 2)}`.replace(/\p{Surrogate}/gu, '');
}

/** Replaces each line break and the white space around it with one space. */
export function oneLine(text: string): string {
  if (!/[\r\n]/.test(text)) return text;
  return text.replace(/\s+/g, (blanks) => (/[\r\n]/.test(blanks) ? ' ' : blanks));
}

/** `12.3 ms` from µs. */
export function inMs(micros: number, digits = 1): string {
  return `${(micros / 1000).toFixed(digits)} ms`;
}

/** `150 ms` or `0.25 ms` from µs, without rounding. */
export function msText(micros: number): string {
  return `${micros / 1000} ms`;
}

/** `2 s` or `0.8 s` from µs, without rounding. */
export function secondsText(micros: number): string {
  return `${micros / 1_000_000} s`;
}

/** A point in time, `3.000 s`, from µs. */
export function timeText(at: number, decimals = 3): string {
  return `${(at / 1_000_000).toFixed(decimals)} s`;
}

/** A duration in the most readable unit: `180 ms`, `2.5 s`, `40 µs`. */
export function lengthText(micros: number): string {
  const size = Math.abs(micros);
  if (size < 1000) return `${Math.round(micros)} µs`;
  if (size < 1_000_000) return `${trim(micros / 1000)} ms`;
  return `${trim(micros / 1_000_000)} s`;
}

/** A duration that somebody has set, without rounding: `180 ms`, `1.05 s`, `40 µs`. */
export function exactLength(micros: number): string {
  const size = Math.abs(micros);
  if (size < 1000) return `${micros} µs`;
  return size < 1_000_000 ? msText(micros) : secondsText(micros);
}

/** A measured duration, to about three digits: `301 ms`, `2.54 s`. */
export function roundedLength(micros: number): string {
  if (micros >= 3_600_000_000) return `${trim(micros / 3_600_000_000)} h`;
  if (micros >= 999_500) return `${Math.round(micros / 10_000) / 100} s`;
  return micros >= 10_000 || micros === 0 ? inMs(micros, 0) : lengthText(micros);
}

/** Sentences in a row, without the empty ones. No space follows Chinese punctuation. */
export function joined(sentences: readonly (string | false | undefined)[]): string;
export function joined(sentences: readonly (Words | false | undefined)[]): Words;
export function joined(sentences: readonly (Words | false | undefined)[]): Words {
  const all = sentences.reduce<string>(
    (text, next) => (next ? text + (text === '' || /[。？！：]”?$/.test(text.slice(-2)) ? '' : ' ') + next : text),
    '',
  );
  if (!sentences.some((one) => one instanceof Said)) return all;
  return madeOf(
    all,
    sentences.flatMap((one) => (one ? asSaid(one) : [])),
  );
}

function trim(value: number): string {
  return String(Math.round(value * 10) / 10);
}

/** Adds a full stop, if there is none, in the text's own language: a Chinese page has English sentences too. */
export function asSentence<Given extends Words>(words: Given): Like<Given> {
  return rewritten(words, (text) => {
    if (/[.?!。？！]$/.test(text)) return text;
    const lengthOf = (pattern: RegExp) => text.match(pattern)?.join('').length ?? 0;
    // Names such as `AppendEntries` stand in sentences of both languages.
    return text + (lengthOf(/\p{Script=Han}/gu) > lengthOf(/\b[a-z]+\b/g) ? '。' : '.');
  });
}

export function capitalized<Given extends Words>(words: Given): Like<Given> {
  return rewritten(words, (text) => text.charAt(0).toUpperCase() + text.slice(1));
}

/** `+200 000`: groups of three, a true minus sign. */
export function signed(value: number): string {
  const digits = String(Math.abs(value)).replace(/\B(?=(\d{3})+$)/g, ' ');
  return `${value < 0 ? '−' : '+'}${digits}`;
}

/** Formats an integer as `2,000,000`, in every locale. */
export function thousands(integer: number): string {
  return String(integer).replace(/\B(?=(\d{3})+$)/g, ',');
}

/** `commit-index-s1` from `commitIndex S1`. */
export function kebabCase(text: string): string {
  const words = text.replace(/([a-z])([A-Z])/g, '$1 $2').match(/[\p{L}\d]+/gu) ?? [];
  return words.join('-').toLowerCase();
}

/** A full stop inside a quotation ends no sentence. */
const SENTENCE_END = /(?<=\. |。)(?![^“]*”)/;

export function splitSentences(text: string): readonly string[] {
  return text.split(SENTENCE_END).map((one) => one.trim());
}

export function firstSentences<Given extends Words>(words: Given, most: number): Like<Given> {
  const kept = rewritten(words, (text) => text.split(SENTENCE_END, most).join('').trim());
  if (!(kept instanceof Said)) return kept;
  // A `Said` gives a `Said`.
  return new Said({ ...kept, parts: kept.parts.filter((one) => kept.text.includes(one)) }) as Like<Given>;
}

export function withoutStop<Given extends Words>(sentence: Given): Like<Given> {
  return rewritten(sentence, (text) => text.replace(/[.。]$/, ''));
}

/** `first`, `2nd`, `3rd`, `11th`. */
export function ordinal(place: number): string {
  if (place === 1) return 'first';
  const ending = place % 100 > 10 && place % 100 < 14 ? 'th' : (['th', 'st', 'nd', 'rd'][place % 10] ?? 'th');
  return `${place}${ending}`;
}
