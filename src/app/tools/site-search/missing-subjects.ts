/** Recognises a query for a subject that the lab lacks. */
import list from './missing-subjects.txt?raw';
import { termOf, wordsOf } from './terms.ts';

export interface MissingSubject {
  readonly name: string;
  /** Ids of entries. */
  readonly nearest: readonly string[];
}

export const MISSING_SUBJECTS: readonly MissingSubject[] = [...list.matchAll(/^([^#\n]+) \| (.+)$/gm)].flatMap(
  ([, names = '', ids = '']) => names.split(', ').map((name) => ({ name, nearest: ids.split(', ') })),
);

/** `isMain`: the query is about little else. */
export function missingSubjectIn(typed: string): (MissingSubject & { readonly isMain: boolean }) | undefined {
  const words = allWordsOf(typed);
  // Without blanks, so that "hot stuff" is HotStuff.
  const phrases = new Set(
    words.flatMap((_, from) => words.slice(from).map((_, more) => termOf(words.slice(from, from + more + 1).join('')))),
  );
  const subject = MISSING_SUBJECTS.find(({ name }) => phrases.has(termOf(allWordsOf(name).join(''))));
  return subject && { ...subject, isMain: wordsOf(typed).length <= wordsOf(subject.name).length + 2 };
}

/** With stop words: "proof of work" needs them. */
function allWordsOf(text: string): readonly string[] {
  return text.toLowerCase().match(/[a-z0-9]+/g) ?? [];
}
