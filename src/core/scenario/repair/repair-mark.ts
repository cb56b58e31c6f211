/** Repairs the lines `mark` and `plot`, whose values are queries and sentences. */

import { repairQuery } from '../query/query-words.ts';
import { readEvent } from '../query/read-events.ts';
import { printWord, readWord, splitPair, splitWords } from '../text/words.ts';
import { matchName, withoutPunctuation } from './repair-value.ts';

/** Quotes values with blanks, as in `at=first crash text=It is gone`. Texts that have quotes are masked. */
export function withValuesQuoted(text: string, keys: readonly string[]): string | undefined {
  const [before, ...parts] = text.split(new RegExp(`(?:^|[,;]? )(${keys.join('|')}) ?[=:] ?`, 'i'));
  const values = parts.filter((_, index) => index % 2 === 1);
  // In `at=start on S1` the second word is a key, and in `text=Hi veiw=x` a mistyped one.
  const hidesKey = (value: string, index: number) =>
    /^(?:start|end) | seeds \d|".*[^"\d]|."\d/i.test(value) ||
    (/^text$/i.test(parts[2 * index] ?? '') && / \w+=/.test(value));
  if (before !== '' || values.some(hidesKey) || !values.some((value) => value.includes(' '))) return undefined;
  return values
    .map((value, index) => `${parts[2 * index]?.toLowerCase()}=${value.includes(' ') ? JSON.stringify(value) : value}`)
    .join(' ');
}

/** For a repaired line, whose texts are no longer masked. */
export function repairMark(line: string): string {
  const words = line.startsWith('mark ') ? splitWords(line) : undefined;
  return words?.ok ? words.value.map(repairField).join(' ') : line;
}

function repairField(pair: string): string {
  const [key, raw = ''] = splitPair(pair);
  const value = readWord(withoutPunctuation(raw));
  if (!value.ok || key === 'text') return pair.replace(/(?<=")[.,]$/, '');
  const word = matchName(value.value, key === 'at' ? ['start', 'end'] : key === 'view' ? ['timeline'] : []);
  return `${key}=${printWord(key === 'view' ? word : repairQuery(word, readEvent))}`;
}
