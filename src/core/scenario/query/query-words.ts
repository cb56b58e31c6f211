/** The words of a query. */

import type { Result } from '../../base/result.ts';
import { quote } from '../../base/sentences.ts';
import { misunderstand, understood, Words } from '../../language/words.ts';
import { readDuration } from '../units.ts';
import type { Literal } from './event-query.ts';

/** Words of one query: each selection in it reads the whole run once. */
const MAX_QUERY_WORDS = 80;
const WORD = /\s*("(?:[^"\\]|\\.)*"|[()]|(?:[^\s()"]|"(?:[^"\\]|\\.)*")+)/y;

function splitQuery(text: string): readonly string[] {
  const words: string[] = [];
  WORD.lastIndex = 0;
  for (let from = 0; from < text.trimEnd().length; from = WORD.lastIndex) {
    const word = WORD.exec(text)?.[1];
    if (word === undefined) return misunderstand(`the quote in ${quote(text.slice(from).trim())} is never closed`);
    words.push(word);
    if (words.length > MAX_QUERY_WORDS) misunderstand(`a query has at most ${MAX_QUERY_WORDS} words`);
  }
  // A comma belongs to its word, as in `on S1,S2`, unless it ends an argument.
  return /\b(?:min|max) ?\(/.test(text)
    ? words.flatMap((word) => (/.,$/.test(word) ? [word.slice(0, -1), ','] : [word]))
    : words;
}

/** `180ms`, `3`, `leader`, `"two words"`. */
export function literal(word: string): Literal {
  const text = unquoted(word);
  if (word.startsWith('"')) return { text, number: undefined };
  const duration = /^-?[\d.]+[a-zµ]+$/.test(word) ? readDuration(word) : undefined;
  if (duration?.ok === true) return { text, number: duration.value };
  return { text, number: numberIn(text) };
}

/** The number that a text is written as; undefined: it is none. */
export function numberIn(text: string): number | undefined {
  return /^-?\d+(?:\.\d+)?$/.test(text) ? Number(text) : undefined;
}

export function unquoted(word: string): string {
  if (!word.startsWith('"')) return word;
  try {
    return String(JSON.parse(word));
  } catch {
    return misunderstand(`${quote(word)} is no text in quotes`);
  }
}

export function readName(words: Words, what: string): string {
  const found = words.take();
  return /^[\w-]+$/.test(found) || found.startsWith('"') ? unquoted(found) : misunderstand(`${what} is not named`);
}

/** Reads the whole text with `meaning`. */
export function readWhole<Meaning>(text: string, meaning: (words: Words) => Meaning): Result<Meaning, string> {
  return understood(() => {
    const words = new Words(splitQuery(text));
    if (words.peek() === '') misunderstand('there is no query here, such as: claim linearizable broken');
    const read = meaning(words);
    words.expectEnd();
    return read;
  });
}
