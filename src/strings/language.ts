/** The language of this page: its texts, what it has translations of, its numbers and lists (docs/dev/adr/languages.md). */

import { catalog } from './catalog.ts';
import type { Words } from './say.ts';

export { fetchLanguage, languages, loadLessonTexts } from './catalog.ts';

export const LANGUAGE: string = catalog?.language ?? 'en';

/** For dates and numbers: English ones as more of the world writes them. */
export const LOCALE: string = LANGUAGE === 'en' ? 'en-GB' : LANGUAGE;

/** With the marks between thousands that the language has. */
export function number(value: number): string {
  return value.toLocaleString(LOCALE);
}

let lists: Intl.ListFormat | undefined;

/** `S1, S2 and S3` */
export function list(items: readonly Words[]): string {
  const names = items.map(String);
  // The browser takes long to load its data for lists, and the first picture would wait for that.
  if (catalog === undefined) return [names.slice(0, -1).join(', '), ...names.slice(-1)].filter(Boolean).join(' and ');
  // Made when asked for: a file that does something when it is read brings along every file with texts.
  lists ??= new Intl.ListFormat(LOCALE);
  return lists.format(names);
}

/** The translation of a fixed text or a function, else `english`. The build wraps every export of a file of texts in it. */
export function localized<Text>(key: string, english: Text): Text {
  // A translation has the type of its English text.
  return (catalog?.localize(key, english) as Text | undefined) ?? english;
}

/** What is translated as a whole, or not at all: `protocol:raft`, `topic:raft`, `lesson:raft/figure-8`. */
export type Subject = `${'protocol' | 'topic' | 'lesson' | 'failure' | 'code'}:${string}`;

/** Users' own algorithms and lessons, whose language is unknown. */
const OF_USERS = /^(?:protocol:custom$|lesson:(?:yours|v\d+)\/)/;

/** Whether the page is in another language and has this in English only. */
export function isEnglishOnly(subject: Subject): boolean {
  return catalog !== undefined && !catalog.translated.includes(subject) && !OF_USERS.test(subject);
}

/** A text that goes into the trace, which is English in every language, and its translation for the page. */
export interface Bilingual {
  readonly message: string;
  readonly translation?: string;
}

type Text<Values extends unknown[]> = ((...values: Values) => string) & {
  readonly english?: (...values: Values) => string;
};

/** `text` is a function of a file of texts. Its English must not use `number` or `list`, which follow the language. */
export function bilingual<Values extends unknown[]>(text: Text<Values>, ...values: Values): Bilingual {
  const { english } = text;
  return english === undefined
    ? { message: text(...values) }
    : { message: english(...values), translation: text(...values) };
}
