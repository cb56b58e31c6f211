/** Applies rules to a line. Guesses and hints both come through here. */
import { knownHeading, knownTerm, knownTime } from './known-words.ts';
import { knownWriter, sentenceWriter } from './known-writers.ts';
import { endOf, type Line, valueAt } from './line.ts';
import type { Meaning, Place, Rule, Span } from './plain-log.ts';
import { isDoubted, statementOf } from './role-phrases.ts';
import { AFTER_KEY, BEFORE_KEY, END, MAX_WORD, phraseWord, type Token, tokensOf } from './tokens.ts';

export interface Found extends Span {
  readonly label?: string;
  /** Where its phrase begins. */
  readonly start?: number;
}

export type Finder = (line: Line) => Found | undefined;

/** The first rule that fits a line counts. The places count as one rule, which finds the leftmost word. */
export function finderOf(rules: readonly Rule[], meaning: Meaning): Finder {
  const own = rules.filter((rule) => rule.meaning === meaning);
  const places = own.filter((rule) => rule.by === 'place');
  const finders = own.flatMap((rule): Finder[] => {
    if (rule.by === 'place') return rule === places[0] ? [byPlace(places)] : [];
    if (rule.by === 'key') return [byKey(rule.key)];
    if (rule.by === 'phrase') return [byPhrase(rule.words, rule.at, meaning === 'heading' && rule.at === 0)];
    if (rule.by === 'known') return [known(meaning)];
    if (rule.by === 'sentence') return [sentenceWriter];
    return rule.by === 'prefix' ? [(line) => line.prefix] : [];
  });
  return (line) => {
    for (const find of finders) {
      const found = find(line);
      if (found !== undefined) return found;
    }
    return undefined;
  };
}

function known(meaning: Meaning): Finder {
  if (meaning === 'process') return knownWriter;
  if (meaning === 'time') return knownTime;
  if (meaning === 'term') return knownTerm;
  if (meaning === 'heading') return knownHeading;
  return (line) => {
    const statement = statementOf(line);
    return statement?.role === meaning ? statement : undefined;
  };
}

function byKey(key: string): Finder {
  const pattern = new RegExp(BEFORE_KEY + RegExp.escape(key) + AFTER_KEY, 'gi');
  return ({ text }) => {
    const end = endOf(pattern, text, 0);
    const value = end === undefined ? undefined : valueAt(text, end);
    return value !== undefined && value.to > value.from && value.to - value.from <= MAX_WORD ? value : undefined;
  };
}

function byPlace(places: readonly Partial<Place>[]): Finder {
  const lastRank = Math.max(...places.map(({ rank, column }) => rank ?? column ?? Number.POSITIVE_INFINITY));
  return (line) => tokensOf(line, lastRank).find((token) => places.some((place) => isAt(token, place)));
}

function isAt(token: Token, place: Partial<Place>): boolean {
  return (
    (place.form ?? token.form) === token.form &&
    (place.label ?? token.label) === token.label &&
    (place.opens ?? token.opens) === token.opens &&
    (place.closes ?? token.closes) === token.closes &&
    (place.column ?? token.column) === token.column &&
    (place.rank ?? token.rank) === token.rank &&
    (place.leads ?? token.leads) === token.leads &&
    !token.isMentioned
  );
}

function byPhrase(words: readonly string[], at: number, beginsMessage: boolean): Finder {
  // Most lines lack one of the words, and need not be taken apart.
  const needed = words.filter((word) => !/[#<]/.test(word)).map((word) => new RegExp(RegExp.escape(word), 'i'));
  return (line) => {
    if (!needed.every((word) => word.test(line.text))) return undefined;
    const tokens = tokensOf(line);
    const written = [...tokens.map(phraseWord), END];
    const start = tokens.findIndex(
      ({ from }, first) => words.every((word, index) => written[first + index] === word) && !isDoubted(line, from),
    );
    const token = start < 0 || (beginsMessage && start > 0) ? undefined : tokens[start + at];
    return token && { from: token.from, to: token.to, start: tokens[start]?.from ?? 0 };
  };
}
