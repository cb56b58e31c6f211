/** Warns about text that the grammar accepts but that is probably a mistake. */
import type { Problem } from '../base/result.ts';
import { OPERATIONS } from './json-schema.ts';
import { MAX_PROBLEMS } from './limits.ts';
import type { Line } from './lines.ts';
import { quote } from './sentences.ts';
import { splitPair, splitWords } from './words.ts';

const OPERATION_NAMES: ReadonlySet<string> = new Set(OPERATIONS);

/** Patterns of likely typos in an unquoted key or value, each with its explanation. */
const TYPOS: readonly (readonly [RegExp, string])[] = [
  [/[,;][\w-]{1,64}=/, 'it is one value, so give each operation its own line and put blanks between settings'],
  [/^[“”„«‘’'`]|[“”»‘’`]$/, 'these quotes are part of it, since only straight double quotes enclose a text'],
  [/\p{Cf}(?!\p{Extended_Pictographic})/u, 'it has an invisible character'],
  [/~(?:t|view)=|[?&]\w{1,64}=|%[\dA-F]{2}/, 'it seems to hold a part of a link'],
  [/[;,>，。；]$|\d[.!?:]$|^[^([]*[)\]]\.?$/, 'the punctuation at its end is part of it'],
  [/^=|^\w+[:＝]\d+$/, 'a key and its value have one "=" between them'],
  [/^\d+(?:#|\/\/)/, 'a comment begins after a blank'],
];

/** Takes the lines of a valid scenario. Quoting a key or value marks it as intended and silences its warning. */
export function warningsIn(lines: readonly Line[], protocol: string): readonly Problem[] {
  const warnings = lines.flatMap(({ number, text }) => {
    const words = splitWords(text);
    return (words.ok ? warningsOf(words.value, protocol) : []).map((message) => ({ path: '', line: number, message }));
  });
  return warnings.slice(0, MAX_PROBLEMS);
}

function warningsOf(words: readonly string[], protocol: string): readonly string[] {
  const op = words[0]?.startsWith('@') ? words.findIndex((word) => OPERATION_NAMES.has(word)) : -1;
  return words.flatMap((word, index) => {
    const [key, value] = splitPair(word);
    const isOperand = op >= 0 && index > op;
    // The colon in `timer=payS2:50` is no typo.
    if (!isOperand && /^timer=\w+:\d+$/.test(word)) return [];
    if (!isOperand && /^(?:loss|duplicate)=1$/.test(word)) return [`${word} means 100%; one percent is ${word}%`];
    if (!isOperand && /^(?:@|\w+=)[1-9]\d{0,2}\.\d00ms$/.test(word))
      return [`the point in ${quote(word)} is a decimal point; thousands have no separator`];
    const formula = isOperand && words[op] === 'write' && protocol === 'isolation' && formulaWarning(key, value ?? '');
    if (formula) return [formula];
    const texts = [
      ...(isOperand ? [['key', key]] : []),
      ['value', isOperand || !/^[[{]/.test(value ?? '') ? value : ''],
    ];
    return texts.flatMap(([what, text = '']) => {
      const typo = text.includes('"') ? undefined : TYPOS.find(([pattern]) => pattern.test(text));
      return typo === undefined ? [] : [`the ${what} is ${quote(text)}: ${typo[1]}`];
    });
  });
}

/** `write x=x+1` looks like SQL, but stores a text. */
function formulaWarning(key: string, value: string): string | undefined {
  const [, source, operator, amount] = /^(.{1,64})([-+*])(\d{1,15})$/.exec(value) ?? [];
  return source === key || source === 'value'
    ? `write stores the text ${quote(value)}; to calculate, use update set="${key} = ${key} ${operator} ${amount}"`
    : undefined;
}
