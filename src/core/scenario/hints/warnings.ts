/** Warns about text that the grammar accepts but that is probably a mistake. */

import { own } from '../../base/own.ts';
import type { Problem } from '../../base/result.ts';
import { quote } from '../../base/sentences.ts';
import { abridged } from '../../base/words.ts';
import type { Scenario } from '../../model/scenario.ts';
import { FAULT_SYNTAX, FILTERING, WHEN_FIELDS } from '../fault-syntax.ts';
import { OPERATIONS } from '../json/json-schema.ts';
import { MAX_PROBLEMS } from '../limits.ts';
import { processNamed } from '../repair/initial-spelling.ts';
import { CUSTOM } from '../text/code.ts';
import type { Line } from '../text/lines.ts';
import { isSetting } from '../text/read-timed-line.ts';
import { isNoneWord, looksConstant, splitPair, splitWords } from '../text/words.ts';
import type { Warning } from '../validate/option-fit.ts';

const OPERATION_NAMES: ReadonlySet<string> = new Set(OPERATIONS);

/** Patterns of likely typos in an unquoted key or value, each with its explanation. */
const TYPOS: readonly (readonly [RegExp, string])[] = [
  [/[,;][\w-]{1,64}=/, 'it is one value, so give each operation its own line and put blanks between settings'],
  [/^[“”„«‘’'`]|[“”»‘’`]$/, 'these quotes are part of it, since only straight double quotes enclose a text'],
  [/\p{Cf}(?!\p{Extended_Pictographic})/u, 'it has an invisible character'],
  [/~(?:t|view)=|[?&]\w{1,64}=|%[\dA-F]{2}/, 'it seems to hold a part of a link'],
  [/[;,>，。；]$|\d[.!?:]$|^[^([]*[)\]]\.?$/, 'the punctuation at its end is part of it'],
  [/^=|^\w+＝\d+$/, 'a key and its value have one "=" between them'],
  [/^\d+(?:#|\/\/)/, 'a comment begins after a blank'],
];

/** Takes the lines of a valid scenario. Quoting a key or value marks it as intended and silences its warning. */
export function warningsIn(lines: readonly Line[], scenario: Scenario): readonly Problem[] {
  const warnings = lines.flatMap(({ number, text }) => {
    const words = splitWords(text);
    // A plot checks its own lines, and the words of a mark may end in any sign.
    if (!words.ok || /^(?:mark|plot|vary)\b/.test(text)) return [];
    const messages = [
      ...warningsOf(actionWords(words.value), scenario.protocol),
      ...storedTextWarnings(words.value, scenario),
    ];
    return messages.map((message) => ({ path: '', line: number, message }));
  });
  return warnings.slice(0, MAX_PROBLEMS);
}

/** A `when` line as a timed one. A condition and a kind of message are left out: they get the warnings of goals. */
function actionWords(words: readonly string[]): readonly string[] {
  const timed = words[0] === 'when' ? ['@', ...words.slice(2)] : words;
  const verb = timed.slice(1).find((word) => !isSetting(word, WHEN_FIELDS));
  const kind = timed[0]?.startsWith('@') ? FILTERING.find((one) => one === verb) : undefined;
  if (kind === undefined) return timed;
  const settings = { ...FAULT_SYNTAX[kind].fields, ...WHEN_FIELDS };
  return timed.filter((word, place) => place === 0 || word === kind || isSetting(word, settings));
}

function warningsOf(words: readonly string[], protocol: string): readonly string[] {
  const op = words[0]?.startsWith('@') ? words.findIndex((word) => OPERATION_NAMES.has(word)) : -1;
  const holdsJson =
    words[0] === 'initial' || (op < 0 && words[0]?.startsWith('@') && !Object.hasOwn(FAULT_SYNTAX, words[1] ?? ''));
  return words.flatMap((word, index) => {
    const [key, value] = splitPair(word);
    const isOperand = op >= 0 && index > op;
    if (isOperand && words[op] !== 'read' && words[op] !== 'cas' && /^\w+:\d+$/.test(word))
      return [`the key is ${quote(word)}: a key and its value have one "=" between them`];
    if (isOperand && value !== undefined && /\w\+$/.test(key))
      return [`the key is ${quote(key)}, with its plus: to add to a value, write append ${key.slice(0, -1)}=…`];
    const changed = holdsJson ? changedNumbers(value ?? '') : [];
    if (changed.length > 0) return changed;
    const ofNumber = !isOperand && numberWarning(word);
    if (ofNumber) return [ofNumber];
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

/** For a setting or a time, such as `loss=1`. */
export function numberWarning(word: string): string | undefined {
  if (/^(?:loss|duplicate)=1$/.test(word)) return `${word} means 100%; one percent is ${word}%`;
  return /^(?:@|\w+=)[1-9]\d{0,2}\.\d00ms$/.test(word)
    ? `the point in ${quote(word)} is a decimal point; thousands have no separator`
    : undefined;
}

/** For the words of an `initial` line that are stored as text, although they look like something else. */
function storedTextWarnings(
  [first, process = '', ...pairs]: readonly string[],
  { initial, protocol, processes }: Scenario,
): readonly string[] {
  if (first !== 'initial') return [];
  return pairs.map(splitPair).flatMap(([key, text = '']) => {
    const stored = own(own(initial, process) ?? {}, key);
    if (stored !== text || processes.includes(text)) return [];
    const holds = `${key} holds the text ${quote(text)}`;
    if (isNoneWord(text)) return `${holds}; for no value, ${protocol === CUSTOM ? 'write null' : `leave ${key} out`}`;
    const meant = looksConstant(text) ? text.toLowerCase() : (processNamed(text, processes) ?? text);
    return protocol === CUSTOM && meant !== text ? `${holds}, which is not ${meant}` : [];
  });
}

/** `write x=x+1` looks like SQL, but stores a text. */
function formulaWarning(key: string, value: string): string | undefined {
  const [, source, operator, amount] = /^(.{1,64})([-+*])(\d{1,15})$/.exec(value) ?? [];
  return source === key || source === 'value'
    ? `write stores the text ${quote(value)}; to calculate, use update set="${key} = ${key} ${operator} ${amount}"`
    : undefined;
}

/** A text in quotes, or a number that is a whole value. */
const QUOTED_OR_NUMBER = /"(?:[^"\\]|\\.)*"|(?<=^|[\s,[]|":)(-?(?:0|[1-9]\d*)(?:\.\d+)?(?:e[+-]?\d+)?)(?![^\s,\]}])/gi;

/** A warning for each number in a stored value, or in JSON, that is not shown again as it was typed. */
export function changedNumbers(raw: string, matters: (typed: string) => boolean = () => true): readonly string[] {
  return [...raw.matchAll(QUOTED_OR_NUMBER)].flatMap(([, typed]) =>
    typed === undefined || String(Number(typed)) === typed || !matters(typed)
      ? []
      : [
          `${abridged(typed, 40)} is read as the number ${Number(typed)}; ${/^[1-9]\d{0,2}\.\d00$/.test(typed) ? 'thousands have no point, and ' : ''}a text in quotes keeps its digits`,
        ],
  );
}

/** Takes the lines as they were written: the repair reads the end of `Order #1234` as a comment. */
export function commentWarnings(lines: readonly string[]): readonly Warning[] {
  return lines
    .flatMap((text, index) => {
      const warning = cutExpression(text) ?? cutValue(text);
      return warning === undefined ? [] : [{ path: '', line: index + 1, ...warning }];
    })
    .slice(0, MAX_PROBLEMS);
}

function cutValue(line: string): Omit<Warning, 'path'> | undefined {
  const [, number] = /^[^#"=]*=[^#"]* (#\d{1,20})/.exec(line) ?? [];
  return number === undefined
    ? undefined
    : { message: `${number} is read as a comment; if it belongs to the value, put both in quotes` };
}

/** Python divides with `//`, and TLA+ writes `#` for "is not". Two plain words after the sign are a remark. */
function cutExpression(line: string): Omit<Warning, 'path'> | undefined {
  const [, sign, rest = ''] = /^[^#/\p{L}]{0,8}(?:rule|goal)\b[^"“”„]{1,500}?(\/\/|#)(.*)/iu.exec(line) ?? [];
  if (sign === undefined || /^\s*(?:\p{L}+[,:]? (?!and |or |then |else )\p{L}|$)/u.test(rest)) return undefined;
  const advice = sign === '#' ? 'for "is not", write !=' : 'to divide and round down, write floor(a / b)';
  const message = `${quote(sign + rest)} is read as a comment; ${advice}. Before a comment, put the expression in quotes`;
  return { message, ...(/^\s*[\d(]/.test(rest) && { isMisfit: true }) };
}
