/** The words of a query, and what is said where they mean nothing. */
import { quote } from '../../core/scenario/sentences.ts';
import { readDuration } from '../../core/scenario/units.ts';
import { MAX_QUERY_WORDS } from './limits.ts';
import type { Literal } from './query.ts';

const WORD = /\s*("(?:[^"\\]|\\.)*"|[()]|(?:[^\s()"]|"(?:[^"\\]|\\.)*")+)/y;

/** Why a query was not understood; caught where reading began. */
export class Misunderstood extends Error {}

export function misunderstand(message: string): never {
  throw new Misunderstood(message);
}

/** The words of a query, and the one that comes next. */
export class Words {
  private readonly all: readonly string[];
  private next = 0;

  constructor(text: string) {
    this.all = split(text);
  }
  peek(ahead = 0): string {
    return this.all[this.next + ahead] ?? '';
  }
  take(): string {
    this.next += 1;
    return this.all[this.next - 1] ?? '';
  }
  /** Takes the words where they come next. */
  skip(...words: readonly string[]): boolean {
    const there = words.every((word, index) => this.peek(index) === word);
    if (there) this.next += words.length;
    return there;
  }
  expect(word: string, where: string): void {
    if (!this.skip(word)) misunderstand(`"${word}" is missing ${where}${this.found()}`);
  }
  /** ` before "x"`, or that the query ends. */
  found(): string {
    return this.peek() === '' ? ' at the end' : ` before ${quote(this.peek())}`;
  }
}

function split(text: string): readonly string[] {
  const words: string[] = [];
  WORD.lastIndex = 0;
  for (let from = 0; from < text.trimEnd().length; from = WORD.lastIndex) {
    const word = WORD.exec(text)?.[1];
    if (word === undefined) return misunderstand(`the quote in ${quote(text.slice(from).trim())} is never closed`);
    words.push(word);
    if (words.length > MAX_QUERY_WORDS) misunderstand(`a query has at most ${MAX_QUERY_WORDS} words`);
  }
  return words;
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
