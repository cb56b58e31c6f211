/** Reads a query against an index: completes its last word, and corrects typos and blanks. */
import type { SearchIndex } from './search-index.ts';
import { termOf, wordsOf } from './terms.ts';

export interface QueryWord {
  readonly word: string;
  /** The terms that it may stand for, each with a certainty up to 1. Empty: the index has nothing like it. */
  readonly readings: ReadonlyMap<string, number>;
}

/** A longer query is no search but an accident. */
export const MAX_QUERY_LENGTH = 200;
const CERTAINTY = { exact: 1, beginning: 0.8, typo: 0.7, longerWord: 0.35 };

export function readQuery(typed: string, index: SearchIndex): readonly QueryWord[] {
  const words = joinCompounds(wordsOf(typed.slice(0, MAX_QUERY_LENGTH)), index).flatMap((word) => split(word, index));
  return words.map((word, place) => ({ word, readings: readingsOf(word, place === words.length - 1, index) }));
}

/** `heart beat` is `heartbeat`. */
function joinCompounds(words: readonly string[], index: SearchIndex): readonly string[] {
  const [first, second] = words;
  if (first === undefined || second === undefined) return words;
  return /\D/.test(first) && index.vocabulary.has(first + second) && !hasPair(first, second, index)
    ? [first + second, ...joinCompounds(words.slice(2), index)]
    : [first, ...joinCompounds(words.slice(1), index)];
}

/** `splitbrain` is `split brain`, and `http3` is `HTTP/3`. */
function split(word: string, index: SearchIndex): readonly string[] {
  const hasVersion = /\D\d$/.test(word);
  if (index.postings.has(termOf(word)) && !hasVersion) return [word];
  for (let at = 2; at < word.length - (hasVersion ? 0 : 1); at++)
    if (hasPair(word.slice(0, at), word.slice(at), index)) return [word.slice(0, at), word.slice(at)];
  return [word];
}

function hasPair(first: string, second: string, { postings }: SearchIndex): boolean {
  return postings.has(`${termOf(first)} ${termOf(second)}`);
}

function readingsOf(word: string, isLast: boolean, index: SearchIndex): QueryWord['readings'] {
  const rated = (terms: readonly string[], certainty: number) => terms.map((term) => [term, certainty] as const);
  // Chapter 1 is not chapter 12.
  const mayContinue = /\D/.test(word) && (isLast || word.length > 3);
  const longer = mayContinue ? [...index.vocabulary.atPrefix(word).values()] : [];
  const term = termOf(word);
  if (index.postings.has(term))
    return new Map([...rated(isLast ? longer : [], CERTAINTY.longerWord), [term, CERTAINTY.exact]]);
  return new Map(longer.length > 0 ? rated(longer, CERTAINTY.beginning) : rated(similar(word, index), CERTAINTY.typo));
}

/** Two letters swapped, one wrong letter, or two in a long word. The first letter is seldom the wrong one. */
function similar(word: string, { vocabulary }: SearchIndex): readonly string[] {
  if (!/^\D{4,}$/.test(word)) return [];
  const swapped = [...word.slice(1)].flatMap(
    (letter, at) => vocabulary.get(word.slice(0, at) + letter + word[at] + word.slice(at + 2)) ?? [],
  );
  const within = (distance: number) =>
    [...vocabulary.fuzzyGet(word, distance)].flatMap(([other, [term]]) => (other[0] === word[0] ? term : []));
  const near = [...swapped, ...within(1)];
  return near.length > 0 || word.length < 8 ? near : within(2);
}
