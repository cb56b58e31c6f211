/** Shared wording for error messages: the value found, the valid choices, and a suggestion. */

import { clipped } from './utf8.ts';

/** Maximum length of user text quoted in a message. */
const QUOTED_LENGTH = 40;
const LISTED = 20;

/** Quotes a text, truncating it if it is long. */
export function quote(text: string): string {
  return JSON.stringify(text.length > QUOTED_LENGTH ? `${clipped(text, QUOTED_LENGTH - 1)}…` : text);
}

/** Describes any value without calling its `toString`, which in untrusted JSON may not be a function. */
function describeValue(value: unknown): string {
  if (typeof value === 'string') return quote(value);
  if (Array.isArray(value)) return 'a list';
  return typeof value === 'object' && value !== null ? 'an object' : String(value);
}

/** `"explode" is <what> (cut, partition); did you mean "cut"?` */
export function unknownWord(word: unknown, what: string, known: readonly string[]): string {
  const suggestion = typeof word === 'string' ? (closest(word, known) ?? withSameStem(word, known)) : undefined;
  return `${describeValue(word)} is ${what}${listed(known)}${suggestion === undefined ? '' : `; did you mean ${quote(suggestion)}?`}`;
}

/** ` (S1…S5)` or ` (a, b)`; empty for an empty list. */
export function listed(known: readonly string[]): string {
  if (known.length === 0) return '';
  const numbered = known.length > 2 && known.every((id, index) => id === `${known[0]?.slice(0, -1)}${index + 1}`);
  if (numbered) return ` (${known[0]}…${known.at(-1)})`;
  // Dots for a single word would save nothing.
  return ` (${(known.length > LISTED + 1 ? [...known.slice(0, LISTED), '…'] : known).join(', ')})`;
}

/** Takes a long result of `listed` out of a message that has something better to propose. */
export function withoutLongList(message: string): string {
  return message.replace(/ \([^()]{60,}\)/, '');
}

/** The known word within one or two typos of `word`, if any. */
export function closest(word: string, known: readonly string[]): string | undefined {
  if (word.length > QUOTED_LENGTH) return undefined;
  const allowed = Math.min(2, Math.floor(word.length / 3));
  let best: { readonly candidate: string; readonly edits: number } | undefined;
  for (const candidate of known) {
    const edits = distance(word.toLowerCase(), candidate.toLowerCase());
    if (edits <= allowed && (best === undefined || edits < best.edits)) best = { candidate, edits };
  }
  return best?.candidate;
}

/** The shortest known word that differs only in its ending, as `AppendEntry` and `dropd` do from theirs. */
function withSameStem(word: string, known: readonly string[]): string | undefined {
  const stem = word.toLowerCase().slice(0, -1);
  const alike = known.filter((one) => one.toLowerCase().startsWith(stem) && one.length <= stem.length + 3);
  return stem.length < 4 ? undefined : alike.sort((a, b) => a.length - b.length)[0];
}

/** Edit distance with adjacent transpositions (optimal string alignment). */
function distance(a: string, b: string): number {
  let beforeLast: readonly number[] = [];
  let last: readonly number[] = Array.from({ length: b.length + 1 }, (_, column) => column);
  for (let row = 1; row <= a.length; row++) {
    const current = [row];
    for (let column = 1; column <= b.length; column++) {
      const same = a[row - 1] === b[column - 1];
      const swapped = row > 1 && column > 1 && a[row - 1] === b[column - 2] && a[row - 2] === b[column - 1];
      current[column] = Math.min(
        (last[column] ?? 0) + 1,
        (current[column - 1] ?? 0) + 1,
        (last[column - 1] ?? 0) + (same ? 0 : 1),
        swapped ? (beforeLast[column - 2] ?? 0) + 1 : Infinity,
      );
    }
    beforeLast = last;
    last = current;
  }
  return last[b.length] ?? 0;
}
