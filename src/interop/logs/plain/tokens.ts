/** The words of a message, each with its place, and the fields of a line. */
import { HEADER_PART, type Line, valueAt } from './line.ts';
import type { Place, Span } from './plain-log.ts';
import { PREPOSITIONS, ROLE_NOUNS } from './vocabulary.ts';

export interface Token extends Span, Place {
  readonly text: string;
  /** It follows "to", "from" or the like. */
  readonly isMentioned: boolean;
}

export interface Field extends Span {
  readonly key: string;
}

export const WORD = '<word>';
/** In a phrase, the end of the message. */
export const END = '<end>';
/** Bounds the work on one line. */
const MAX_TOKENS = 80;
/** A longer word is cut into several. */
export const MAX_WORD = 100;

const LETTER = String.raw`A-Za-z\u00c0-\u1fff`;
/** Chinese, Japanese and Korean put no blank before a number or a Latin word. */
const UNSPACED = String.raw`[\u3040-\ud7af]{1,${MAX_WORD}}`;
const ADDRESS = String.raw`\d{1,3}(?:\.\d{1,3}){3}(?::\d{1,5})?|localhost:\d{1,5}`;
const ID = String.raw`(?=\d{0,31}[a-f])(?=[a-f]{0,31}\d)[\da-f]{7,40}\b(?:-[\da-f]{4,12}){0,4}|0x[\da-f]{1,32}`;
const NUMBER = String.raw`\d{1,30}(?:\.\d{1,30})?[${LETTER}\d]{0,30}`;
/** `node-1` is one word, but `node-1-Leader` is two. */
const JOINT = String.raw`[-._](?![Tt]erm|[Ll]eader|[Ff]ollower|[Cc]andidate)(?=[${LETTER}\d])`;
const NAME = String.raw`[${LETTER}](?:[${LETTER}]|(?!\d{4}/\d\d/)\d|${JOINT}){0,${MAX_WORD - 1}}`;
const TOKEN = new RegExp(`(${HEADER_PART})|(${ADDRESS})|(${ID})|${NUMBER}|${NAME}|${UNSPACED}`, 'g');

const AFTER_LABEL = /^[\s:：=#@"'[({<【（-]{0,5}$/;
const PROSE = /^\p{Lu}?[\p{Ll}\p{Lo}]+$/u;

/** It stops after the word with a digit whose rank is `lastRank`. */
export function tokensOf({ text, message }: Pick<Line, 'text' | 'message'>, lastRank = MAX_TOKENS): Token[] {
  const tokens: Token[] = [];
  let rank = 0;
  let sentence = MAX_TOKENS;
  TOKEN.lastIndex = message.from;
  while (rank <= lastRank && tokens.length < MAX_TOKENS) {
    const found = TOKEN.exec(text);
    if (found === null || found.index >= message.to) break;
    if (found[1] !== undefined) continue;
    const from = found.index;
    const to = TOKEN.lastIndex;
    const column = tokens.length;
    const form = found[2] !== undefined ? '<address>' : found[3] !== undefined ? '<id>' : formOf(found[0]);
    const before = tokens.at(-1);
    const label = before?.form === WORD && AFTER_LABEL.test(text.slice(before.to, from)) ? labelOf(before) : '';
    // A name such as S2 is its own label.
    const start = label !== '' && !hasStem(form) ? column - 1 : column;
    const token = {
      from,
      to,
      text: found[0],
      form,
      label,
      opens: from === message.from ? '' : text.charAt(from - 1).trim(),
      closes: to === message.to ? '' : text.charAt(to).trim(),
      column,
      rank,
      leads: sentence >= start,
      isMentioned: PREPOSITIONS.has(label) || (label !== '' && PREPOSITIONS.has(before?.label ?? '')),
    };
    tokens.push(token);
    if (form !== WORD) rank += 1;
    if (form !== WORD && sentence === start) sentence = MAX_TOKENS;
    if (sentence === MAX_TOKENS && isProse(token)) sentence = column;
  }
  return tokens;
}

export function hasStem(form: string): boolean {
  return form[0] !== '#' && form[0] !== '<';
}

/** The word that says what a value is: `server` of "Server 1", and `s#` of "S1". */
export function nounOf({ form, label }: Token): string {
  return hasStem(form) ? form : label;
}

function formOf(word: string): string {
  if (/^\d+$/.test(word)) return '#';
  return /\d/.test(word) ? word.toLowerCase().replace(/\d+/g, '#') : WORD;
}

function labelOf({ text }: Token): string {
  const word = text.toLowerCase();
  return ROLE_NOUNS.has(word) ? '<role>' : word;
}

/** Not a tag such as `[vote]`, `vote:`, `VOTE` or `RequestVote`. */
function isProse(token: Token): boolean {
  return token.opens === '' && token.closes === '' && PROSE.test(token.text) && labelOf(token) !== '<role>';
}

/** The sources of expressions for what stands around a field's key. */
export const BEFORE_KEY = String.raw`(?<![\w.@$-])`;
export const AFTER_KEY = '"? ?[=:] ?';
const KEY = new RegExp(String.raw`${BEFORE_KEY}([A-Za-z_@$][\w.-]{0,60})${AFTER_KEY}`, 'g');

/** The values of `key=value`, `key: value` and JSON, with keys in lower case. */
export function fieldsOf({ text }: Line): Field[] {
  const fields: Field[] = [];
  KEY.lastIndex = 0;
  for (let found = KEY.exec(text); found !== null && fields.length < MAX_TOKENS; found = KEY.exec(text)) {
    const { from, to } = valueAt(text, KEY.lastIndex);
    if (to > from) fields.push({ from, to, key: (found[1] ?? '').toLowerCase() });
  }
  return fields;
}

/** How a word is written in a phrase. */
export function phraseWord({ form, text }: Token): string {
  return form === WORD ? text.toLowerCase() : form;
}
