/**
 * Ranks entries for a query. Rare words count more than common ones, names more than text, and phrases extra.
 * Each weight's comment gives its direction. Its size comes from the labelled queries of `search.test.ts`.
 */

import { sum } from 'd3';
import { atOnce } from '../../../core/base/at-once.ts';
import type { Entry, Kind } from './entry.ts';
import { type QueryWord, readQuery } from './query.ts';
import { FIELD_WEIGHTS, indexOf, type SearchIndex } from './search-index.ts';
import {
  asksHowMuch,
  asksIfPossible,
  asksWhatHappens,
  folded,
  isChinese,
  isQuestion,
  termOf,
  VAGUE_TERMS,
} from './terms.ts';

export interface Matches {
  /** Best first. */
  readonly entries: readonly Entry[];
  /** Typed words that no entry has. */
  readonly unknown: readonly string[];
}

/** Of two entries that match alike, the one that shows more of its subject comes first. */
const SUBJECT = 1.3;
/** A course or an action has no topic to support it. */
const STANDALONE = 1.1;
/** It shows or defines one thing. */
const WHOLE = 1;
/** A part of another entry, or work for somebody who knows the subject already. */
const PART = 0.8;
/** It repeats the words of many topics, so a match says little. */
const GENERIC = 0.65;

const KIND_WEIGHTS: Readonly<Record<Kind, number>> = {
  topic: SUBJECT,
  course: STANDALONE,
  action: STANDALONE,
  lesson: WHOLE,
  run: WHOLE,
  term: WHOLE,
  failure: WHOLE,
  idea: PART,
  manual: PART,
  step: PART,
  exercise: PART,
  puzzle: PART,
  flaw: PART,
  rule: PART,
  claim: PART,
  chapter: GENERIC,
  practice: GENERIC,
  question: GENERIC,
  plot: GENERIC,
  template: GENERIC,
};

/** A question wants an explanation. */
const QUESTION_WEIGHTS = { ...KIND_WEIGHTS, action: 0.65, chapter: 0.5, exercise: 0.6, puzzle: 0.65, template: 0.5 };
/** A run answers "What happens if…" better than the page of its topic. */
const WHAT_HAPPENS_WEIGHTS = { ...QUESTION_WEIGHTS, topic: 1.05, run: 1.1 };

/** "Can there be…" may be one of the topics' own questions. */
const POSSIBILITY_WEIGHTS = { ...QUESTION_WEIGHTS, question: SUBJECT };

/** Kinds that people ask for by name, as in "Raft lesson". They then come before topics. */
const REQUESTED_KINDS: readonly Kind[] = ['lesson', 'exercise', 'puzzle', 'practice'];
const REQUESTED_WEIGHT = 1.8;

/** These come first if their whole name is typed. Otherwise their words, such as "partition", seldom ask for them. */
const NAMED_KINDS: readonly Kind[] = ['idea', 'practice', 'plot'];
const NAMED_WEIGHT = 1.4;

/** The weight of two words that stand together, relative to one word. */
const PHRASE_WEIGHT = 0.7;
/** For a word that fits any subject. */
const VAGUE_WEIGHT = 0.25;
/** For a word that is in no title and no synonym: it may be rare, but it is not a subject. */
const PROSE_WEIGHT = 0.6;
/** For an entry whose whole name is typed. */
const NAME_BONUS = 0.35;
/** For the entries of the topic that says most about the query. */
const TOPIC_BONUS = 0.4;
/** For the entries of a topic that the query names, times the name's share of the query. */
const NAMED_TOPIC_BONUS = 0.8;
/** Results below this share of the best score are noise. */
const MIN_SHARE = 0.15;

/** A word or a phrase of the query: how much it counts, and how well each entry matches it, up to 1. */
interface Clue {
  readonly weight: number;
  readonly matches: ReadonlyMap<Entry, number>;
}

/** Indexes the entries, and returns the search in them. */
export function searchIn(entries: readonly Entry[], index = atOnce(indexOf(entries))): (typed: string) => Matches {
  return (typed) => {
    const query = readQuery(typed, index);
    const text = folded(typed).trim();
    // Stop words matter in titles such as "What if" and "Zoom in".
    const titled = entries.filter(({ kind, title, aliases = [] }) =>
      query.length === 0
        ? text !== '' && [title, ...(kind === 'action' ? aliases : [])].some((name) => folded(name).startsWith(text))
        : kind === 'action' && unasked(folded(title)) === unasked(text),
    );
    titled.sort((a, b) => a.title.length - b.title.length);
    return {
      entries: [...new Set([...titled, ...rank(query, index, kindWeightsFor(typed))])],
      unknown: query.flatMap(({ word, readings }) =>
        readings.size > 0 || isChinese(word) || VAGUE_TERMS.has(termOf(word)) ? [] : word,
      ),
    };
  };
}

/** People leave out question marks. */
function unasked(text: string): string {
  return text.replace(/[¿?？]/g, '');
}

function kindWeightsFor(typed: string): typeof KIND_WEIGHTS {
  if (asksHowMuch(typed)) return { ...QUESTION_WEIGHTS, plot: KIND_WEIGHTS.run };
  if (asksWhatHappens(typed)) return WHAT_HAPPENS_WEIGHTS;
  if (asksIfPossible(typed)) return POSSIBILITY_WEIGHTS;
  return isQuestion(typed) ? QUESTION_WEIGHTS : KIND_WEIGHTS;
}

function rank(query: readonly QueryWord[], index: SearchIndex, kindWeights: typeof KIND_WEIGHTS): readonly Entry[] {
  const distinct = [...new Map(query.map((one) => [one.word, one.readings])).values()];
  const words = distinct.filter(({ size }) => size > 0).map((readings) => wordClue(readings, index));
  const phrases = query.flatMap((one, place) => phraseClue(one, query[place + 1], index) ?? []);
  const clues = [...words, ...phrases];
  const typedTerms = new Set(distinct.flatMap((readings) => likeliest(readings)));
  const requested = REQUESTED_KINDS.filter((kind) => words.length > 1 && typedTerms.has(termOf(kind)));
  const topics = topicShares(clues);
  const total = sum(words.map(({ weight }) => weight));
  const namedTopics = namedTopicsIn(typedTerms, total, index);
  const scored = [...index.names].flatMap(([entry, names]) => {
    const coverage = sum(words.map(({ weight, matches }) => (matches.has(entry) ? weight / total : 0)));
    if (coverage === 0) return [];
    const match = sum(clues.map(({ weight, matches }) => weight * (matches.get(entry) ?? 0)));
    const named = Math.max(0, ...names.map((name) => shareIn(name, typedTerms) ** 2));
    // An entry without a topic, such as an action, has to explain the query by itself.
    const support = entry.topic === undefined ? coverage ** 3 : (topics.get(entry.topic) ?? 0) ** 2;
    const bonus =
      (1 + NAME_BONUS * named) *
      (1 + TOPIC_BONUS * support) *
      (1 + NAMED_TOPIC_BONUS * (namedTopics.get(entry.topic) ?? 0));
    const kindWeight = NAMED_KINDS.includes(entry.kind) && named === 1 ? NAMED_WEIGHT : kindWeights[entry.kind];
    const isRequested = requested.includes(entry.kind) && words.every(({ matches }) => matches.has(entry));
    return {
      entry,
      score: match * Math.sqrt(coverage) * bonus * (isRequested ? REQUESTED_WEIGHT : kindWeight),
    };
  });
  scored.sort((a, b) => b.score - a.score);
  return scored.filter(({ score }) => score >= MIN_SHARE * (scored[0]?.score ?? 0)).map(({ entry }) => entry);
}

/** A question about Raft wants Raft's entries, and not those of another topic that mention Raft. */
function namedTopicsIn(
  typed: ReadonlySet<string>,
  total: number,
  index: SearchIndex,
): ReadonlyMap<Entry['topic'], number> {
  const shares = new Map<Entry['topic'], number>();
  for (const [{ kind, topic }, names] of index.names)
    for (const name of kind === 'topic' ? names.filter((one) => shareIn(one, typed) === 1) : []) {
      const share = sum(name.map((term) => usageOf([term], index).rarity)) / total;
      shares.set(topic, Math.max(Math.min(share, 1), shares.get(topic) ?? 0));
    }
  return shares;
}

function wordClue(readings: QueryWord['readings'], index: SearchIndex): Clue {
  const matches = matchesOf([...readings], index);
  const terms = likeliest(readings);
  const { rarity, isName } = usageOf(terms, index);
  const share = terms.every((term) => VAGUE_TERMS.has(term)) ? VAGUE_WEIGHT : isName ? 1 : PROSE_WEIGHT;
  return { weight: share * rarity, matches };
}

function usageOf(keys: readonly string[], index: SearchIndex): { rarity: number; isName: boolean } {
  const postings = keys.flatMap((key) => [...(index.postings.get(key) ?? [])]);
  // A topic counts once: "Raft" is in many entries, and still says exactly what is wanted.
  const subjects = new Set(postings.map(([{ topic, kind }]) => topic ?? kind)).size;
  return {
    rarity: Math.log(1 + index.subjects / (1 + subjects)),
    isName: postings.some(([, weight]) => weight >= FIELD_WEIGHTS.words),
  };
}

function phraseClue(first: QueryWord, second: QueryWord | undefined, index: SearchIndex): Clue | undefined {
  if (second === undefined) return undefined;
  const pairs = [...first.readings].flatMap(([a, certainty]) =>
    [...second.readings].map(([b, other]) => [`${a} ${b}`, Math.min(certainty, other)] as const),
  );
  const matches = matchesOf(pairs, index);
  if (matches.size === 0) return undefined;
  const weight = Math.sqrt(wordClue(first.readings, index).weight * wordClue(second.readings, index).weight);
  // Two common words can make a rare name, such as "acks=all".
  const { rarity, isName } = usageOf(
    pairs.map(([pair]) => pair),
    index,
  );
  return { weight: PHRASE_WEIGHT * (isName ? (weight + rarity) / 2 : weight), matches };
}

function matchesOf(keys: readonly (readonly [key: string, certainty: number])[], index: SearchIndex): Clue['matches'] {
  const matches = new Map<Entry, number>();
  for (const [key, certainty] of keys)
    for (const [entry, weight] of index.postings.get(key) ?? [])
      matches.set(entry, Math.max(weight * certainty, matches.get(entry) ?? 0));
  return matches;
}

/** How much all entries of each topic say about the clues, relative to the best topic. Repeats saturate, as in BM25. */
function topicShares(clues: readonly Clue[]): ReadonlyMap<string, number> {
  const scores = new Map<string, number>();
  for (const { weight, matches } of clues) {
    const counts = new Map<string, number>();
    // Questions repeat their words, and say nothing about them.
    for (const [{ topic, kind }, match] of matches)
      if (topic !== undefined && kind !== 'question') counts.set(topic, (counts.get(topic) ?? 0) + match);
    for (const [topic, count] of counts) scores.set(topic, (scores.get(topic) ?? 0) + (weight * count) / (count + 1.2));
  }
  const best = Math.max(...scores.values());
  return new Map([...scores].map(([topic, score]) => [topic, score / best]));
}

function likeliest(readings: QueryWord['readings']): readonly string[] {
  const best = Math.max(...readings.values());
  return [...readings].flatMap(([term, certainty]) => (certainty === best ? term : []));
}

function shareIn(name: readonly string[], terms: ReadonlySet<string>): number {
  return name.filter((term) => terms.has(term)).length / Math.max(1, name.length);
}
