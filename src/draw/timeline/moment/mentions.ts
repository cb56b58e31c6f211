/** Finds what a sentence speaks of, by the words that it shares with a label. It only chooses what is drawn. */

import type { Moment } from '../../../story/moments/moment-type.ts';

const FILLERS = new Set(
  'the of for to in is at has an and it its not no so but that with as was by on from now'.split(' '),
);

/** Words are cut to their stems, roughly, so that "votes" finds "voted". */
export function stemsOf(words: string): readonly string[] {
  return (words.toLowerCase().match(/\p{Script=Han}|[\p{Ll}\d]+(?:[=.][\p{Ll}\d]+)*/gu) ?? [])
    .filter((word) => !FILLERS.has(word))
    .map((word) => (/^\p{L}+$/u.test(word) ? word.slice(0, 4) : word));
}

export function mentions(sentence: string, label: string): boolean {
  const said = stemsOf(sentence);
  return stemsOf(label).some((stem) => said.includes(stem));
}

/** Whether the sentence has every word of the label. */
export function quotes(sentence: string, label: string): boolean {
  const said = stemsOf(sentence);
  const stems = stemsOf(label);
  return stems.length > 0 && stems.every((stem) => said.includes(stem));
}

/** The sentence without a stale value, which is told by the write that it misses and not by its own. */
export function withoutStaleValue({ text: sentence, phrases }: Moment): string {
  return mentions(sentence, 'stale old older') ? sentence.replace(phrases?.fault ?? '', '') : sentence;
}
