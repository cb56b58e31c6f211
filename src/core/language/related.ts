/** Finds, for a text that cannot be read, the valid phrases that share the most words with it. */

import { withoutLongList } from '../base/sentences.ts';

export interface Phrase {
  /** As it is proposed. */
  readonly text: string;
  /** The part that tells it from other phrases. */
  readonly name: string;
  /** A text that has this part needs no such proposal. By default, the whole phrase. */
  readonly core?: string;
  /** Other words that speak for it, such as a title. */
  readonly about?: string;
}

/** These messages say too little to someone who wrote a sentence. */
const VAGUE = /not a (?:kind|way|name|process|field|function|measure|setting)|not how|no meaning|comparison, such/;
const MAX_PHRASES = 3;
const MAX_LENGTH = 400;
const FILLERS = /^(?:.|an|the|of|to|on|in|is|at|by|for|from|and|or|has|that|count|number|role)$/;

/** Each row begins with the lab's word. */
// biome-ignore format: a table
const SYNONYMS = [
  'mean average avg', 'median p50 typical', 'longest largest highest max maximum worst slowest', 'rate throughput', 'wait latency',
  'processes servers nodes replicas size', 'length downtime', 'broken violated violation',
  'send sent', 'receive gets got arrives recv', 'respond finishes completes returns answered', 'operation starts invoke',
  'crash dies fails killed', 'restart recovers reboots', 'leader elected', 'decide decision',
  'write records', 'done success successful', 'messages msgs', 'smallest lowest min minimum',
].map((row) => row.split(' ').map(stem));

/** Adds the related phrases to a message, or else `otherwise`. A likely typo keeps its correction instead. */
export function withRelated(message: string, text: string, phrases: readonly Phrase[], otherwise = ''): string {
  const [, cause = message, word, guess = ''] = /^(.*?"(.+?)".*); did you mean "(.+)"\?$/.exec(message) ?? [];
  // `Refuse` is no typo of `resume` where a message has that name.
  const isKnown = word && phrases.some(({ name }) => stemsOf(name).join() === stemsOf(word).join() && name !== guess);
  if (word && !isKnown && otherwise) return `${message} ${otherwise}`;
  if ((word && !isKnown) || !VAGUE.test(message)) return message;
  const typed = text.slice(0, MAX_LENGTH);
  const found = relatedTo(typed, phrases).map((one) => `"${one}"`);
  const isBegun = phrases.some((one) => typed.includes(one.core ?? one.text));
  if (found.length === 0) return otherwise && !isBegun && !word ? `${message}. ${otherwise}` : message;
  return `${withoutLongList(cause)}. Related: ${found.join(', ')}`;
}

/**
 * A phrase gets a point for each word that it shares with the text, up to one more for how much of its name that is,
 * and a quarter for the exact spelling. Those within half a point of the best are proposed. Words that already form a
 * valid phrase propose nothing.
 */
function relatedTo(text: string, phrases: readonly Phrase[]): readonly string[] {
  const isWritten = (part: string) => ` ${text} `.includes(` ${part} `);
  const right = phrases
    .map((one) => one.core ?? one.text)
    .filter(isWritten)
    .flatMap(stemsOf);
  const all = stemsOf(text);
  const typed = all.filter((word) => !right.includes(word));
  const shared = (words: string, among: readonly string[] = typed) =>
    stemsOf(words).filter((word) => among.includes(word)).length;
  const scored = phrases
    .filter(({ name, about = '' }) => shared(name) > 0 || shared(about) > 1)
    .map(({ text, name, about = '' }) => ({
      text,
      score: shared(`${text} ${about}`, all) + shared(name) / (stemsOf(name).length || 1) + Number(isWritten(name)) / 4,
    }))
    .sort((a, b) => b.score - a.score);
  const best = scored.filter(({ score }) => score > (scored[0]?.score ?? 0) - 0.5);
  return [...new Set(best.map((one) => one.text))].slice(0, MAX_PHRASES);
}

function stemsOf(text: string): readonly string[] {
  const words =
    text
      .replace(/(?<=[a-z])(?=[A-Z])/g, ' ')
      .toLowerCase()
      .match(/[a-z]+\d*/g) ?? [];
  const stems = words.filter((word) => !FILLERS.test(word)).map(stem);
  return [...new Set(stems.map((one) => SYNONYMS.find((row) => row.includes(one))?.[0] ?? one))];
}

function stem(word: string): string {
  return word.replace(/(?<=.{3})(?:ing|i?ed|i?es|s|e|y)$/, '').replace(/(.)\1$/, '$1');
}
