/** The words of a query. */

import { own } from '../../base/own.ts';
import type { Result } from '../../base/result.ts';
import { quote } from '../../base/sentences.ts';
import { FUNCTIONS } from '../../language/expression.ts';
import { misunderstand, understood } from '../../language/words.ts';
import { KIND_WORDS } from '../../sim/selection/read-selection.ts';
import { PLACES } from '../../sim/selection/selection.ts';
import { AMOUNT, DURATIONS, plain, repairDurations } from '../repair/repair-value.ts';
import { readDuration } from '../units.ts';
import type { Literal } from './event-query.ts';
import { AGGREGATES } from './query.ts';

/** Words of one query: each selection in it reads the whole run once. */
const MAX_QUERY_WORDS = 80;
const WORD = /\s*("(?:[^"\\]|\\.)*"|[()]|(?:[^\s()"]|"(?:[^"\\]|\\.)*")+)/y;

export function splitQuery(text: string): readonly string[] {
  const words: string[] = [];
  WORD.lastIndex = 0;
  for (let from = 0; from < text.trimEnd().length; from = WORD.lastIndex) {
    const word = WORD.exec(text)?.[1];
    if (word === undefined) return misunderstand(`the quote in ${quote(text.slice(from).trim())} is never closed`);
    words.push(word);
    if (words.length > MAX_QUERY_WORDS) misunderstand(`a query has at most ${MAX_QUERY_WORDS} words`);
  }
  // A comma belongs to its word, as in `on S1,S2`, unless it ends an argument.
  return /\b(?:min|max) ?\(/.test(text)
    ? words.flatMap((word) => (/.,$/.test(word) ? [word.slice(0, -1), ','] : [word]))
    : words;
}

/** `180ms`, `3`, `leader`, `"two words"`. */
export function literal(word: string): Literal {
  const text = unquoted(word);
  if (word.startsWith('"')) return { text, number: undefined };
  const duration = /^-?[\d.]+[a-zµ]+$/.test(word) ? readDuration(word) : undefined;
  if (duration?.ok === true) return { text, number: duration.value, unit: 'time' };
  return { text, number: numberIn(text) };
}

/** The number that a text is written as; undefined: it is none. */
export function numberIn(text: string): number | undefined {
  return /^-?\d+(?:\.\d+)?$/.test(text) ? Number(text) : undefined;
}

export function unquoted(word: string): string {
  if (!word.startsWith('"')) return word;
  try {
    return String(JSON.parse(word));
  } catch {
    return misunderstand(`${quote(word)} is no text in quotes`);
  }
}

// biome-ignore format: a table
export const KEYWORDS: ReadonlySet<string> = new Set<string>([
  ...KIND_WORDS, ...PLACES, ...AGGREGATES, ...FUNCTIONS, 'and', 'or', 'not', 'no', 'of', 'in', 'after', 'before',
  'first', 'second', 'third', 'last', 'near', 'cause', 'violation', 'claim', 'claims', 'all', 'hold', 'holds', 'upheld',
  'broken', 'situation', 'rule', 'changed', 'left', 'out', 'happened', 'concurrent', 'with', 'longest', 'gap', 'between',
  'difference', 'at',
]);
const QUOTED = /("(?:[^"\\]|\\.)*")/;
const TIMES = new RegExp(String.raw`(?<![\w.,-])(?:(?<=\bin )${DURATIONS}|${AMOUNT})(?<=\p{L})(?![\p{L}\d])`, 'giu');
const OPERATOR = /([<>!=]=|<>|&&|\|\||[<>=+*/!])/;
const SIGNS = { '≥': '>=', '≤': '<=', '≠': '!=' };

/** The words of a query that is typed loosely, in the grammar's spelling: `Count Send Vote>=3.`, `after 1,5 sec`. */
export function looseWords(text: string): readonly string[] {
  const straight = plain(text)
    .replace(/[“”„]|(?<!\w)['‘’]|['‘’](?!\w)/g, '"')
    .replace(/^`|`$|[.,;?]$/g, '');
  const parts = straight.split(QUOTED).map((part, index) => (index % 2 === 1 ? part : withPlainSigns(part)));
  const words: string[] = [];
  let isInSelection = false;
  for (const chunk of splitQuery(parts.join(''))) {
    const isOperand =
      [...PLACES, 'crash', 'restart', 'pause', 'resume'].includes(words.at(-1) ?? '') && /^\w*\d\W/.test(chunk);
    const isTest: boolean =
      isInSelection && TEST.test(chunk) && !isOperand && !PLACES.some((one) => one === words.at(-1));
    for (const word of isTest || chunk.includes('"') ? [chunk] : chunk.split(OPERATOR).filter(Boolean)) {
      const lower = word.toLowerCase();
      const isName = /^(?:send|receive|!?=)$/.test(words.at(-1) ?? '') && !PLACES.some((one) => one === lower);
      if (lower !== 'the') words.push(KEYWORDS.has(lower) && !isName ? lower : word);
      isInSelection =
        KIND_WORDS.some((one) => one === lower) || (isInSelection && !/^(?:and|or|&&|\|\||[-+*/()])$/.test(lower));
    }
  }
  return words.length > MAX_QUERY_WORDS ? misunderstand(`a query has at most ${MAX_QUERY_WORDS} words`) : words;
}

function withPlainSigns(text: string): string {
  return text
    .replace(/[≥≤≠]/g, (sign) => own(SIGNS, sign) ?? sign)
    .replace(/={2,3}/g, '=')
    .replace(TIMES, (times) => repairDurations(times))
    .replace(/(?<=\d) ?(?:%|per ?cent\b)/g, '%')
    .replace(/(?<=\b[A-Za-z]\d{1,2}), (?=[A-Za-z]\d)/g, ',');
}

/** `term>=3` */
export const TEST = /^([A-Za-z][\w.-]*)(!=|<=|>=|=|<|>)(.+)$/s;

/** Only a query that is not understood as it stands, and only if it is understood afterwards. */
export function repairQuery(query: string, read: (text: string) => Result<unknown, string>): string {
  if (read(query).ok) return query;
  const repaired = understood(() =>
    looseWords(query)
      .join(' ')
      .replace(/(?<=\() | (?=[),])/g, ''),
  );
  return repaired.ok && read(repaired.value).ok ? repaired.value : query;
}
