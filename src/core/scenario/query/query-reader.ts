/** Reads a query's words with the names of a run. A goal is refused for a wrong name; a query only notes it. */

import { fail, type Result } from '../../base/result.ts';
import { listed, quote, withoutLongList } from '../../base/sentences.ts';
import { withAdvice } from '../../language/habits.ts';
import { misunderstand, understood, Words } from '../../language/words.ts';
import { MAX_RULE_LENGTH } from '../../rules/read-rule.ts';
import { oneOf } from '../../sim/selection/read-names.ts';
import type { QueryNames } from './query-names.ts';
import { looseWords, splitQuery, unquoted } from './query-words.ts';

export interface Mistake {
  readonly word: string;
  readonly message: string;
}

export type Read<Meaning> = Result<Meaning, string> & { readonly mistakes?: readonly Mistake[] };

export class QueryReader extends Words {
  /** undefined: names are taken as they are written. */
  readonly names: QueryNames | undefined;
  readonly mistakes: Mistake[] = [];

  constructor(all: readonly string[], names: QueryNames | undefined) {
    super(all);
    this.names = names;
  }

  /** The word in its known spelling. If `read` fails, the word stays and the mistake is noted. */
  checked(word: string, read: (word: string, names: QueryNames) => string): string {
    const { names } = this;
    if (names === undefined) return word;
    const known = understood(() => read(word, names));
    if (known.ok && (known.value === word || !names.isExact)) return known.value;
    this.mistakes.push({
      word,
      message: known.ok ? `write ${quote(known.value)} instead of ${quote(word)}` : known.error,
    });
    return word;
  }

  /** Takes the name of a claim or a situation. */
  id(sort: 'claim' | 'situation'): string {
    const word = this.take();
    if (!/^[\w-]+$|^"/.test(word)) misunderstand(`a ${sort} is not named${listed(this.names?.ids[sort] ?? [])}`);
    return this.checkedId(unquoted(word), sort);
  }

  checkedId(word: string, sort: keyof QueryNames['ids']): string {
    return this.checked(word, (_, { ids }) => oneOf(word, ids[sort], `not a ${sort} of this protocol`));
  }
}

/** Reads the whole text with `meaning`. With `names`, a text that fails as it is written is read as a loosely typed one. */
export function readWhole<Meaning>(
  text: string,
  meaning: (words: QueryReader) => Meaning,
  names?: QueryNames,
): Read<Meaning> {
  const attempt = (split: (text: string) => readonly string[]): Read<Meaning> => {
    const all = understood(() => split(text));
    if (!all.ok) return all;
    if (all.value.length === 0) return fail('there is no query here, such as: claim linearizable broken');
    const words = new QueryReader(all.value, names);
    const read = understood(() => {
      const whole = meaning(words);
      words.expectEnd();
      return whole;
    });
    const advised = (message: string) =>
      withAdvice(message.endsWith('?') ? withoutLongList(message) : message, text.slice(0, MAX_RULE_LENGTH), 'query');
    const mistakes = words.mistakes.map(({ word, message }) => ({ word, message: advised(message) }));
    return read.ok ? { ...read, mistakes } : fail(mistakes[0]?.message ?? advised(read.error));
  };
  const exact = attempt(splitQuery);
  if (!names || names.isExact || exact.mistakes?.length === 0) return exact;
  const loose = attempt(looseWords);
  return exact.ok && !loose.ok ? exact : loose;
}
