/** Finds a topic or a big idea by one of its usual names, such as `paxos` or `2pc`. */
import { CONTENT_ENTRIES } from './entries.ts';
import type { Answer, Entry } from './entry.ts';
import { termOf, wordsOf } from './terms.ts';

/** The address of the page with this title, or else of the best result that has the whole name among its words. */
export function topicNamed(name: string, { entries, note }: Answer): string | undefined {
  // An address has lost its blanks.
  const isName = (text: string) => wordsOf(text).join('') === wordsOf(name).join('');
  const hasName = (text: string) => phraseOf(text).includes(phraseOf(name));
  // With a note, the results are only near to what was asked for.
  const matches = note === undefined ? entries : [];
  const found =
    CONTENT_ENTRIES.find((entry) => isPage(entry) && titlesOf(entry).some(isName)) ??
    matches.find((entry) => isPage(entry) && [...titlesOf(entry), ...entry.words.split(',')].some(hasName));
  return typeof found?.target === 'string' ? found.target : undefined;
}

function isPage({ kind }: Entry): boolean {
  return kind === 'topic' || kind === 'idea';
}

function titlesOf({ title, aliases = [] }: Entry): readonly string[] {
  return [title, ...aliases];
}

function phraseOf(text: string): string {
  return ` ${wordsOf(text).map(termOf).join(' ')} `;
}
