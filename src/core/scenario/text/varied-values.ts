/** The values of a `vary` line. Any word may be a value, so the grammar never refuses one, and loose typing is read here. */

import { isSame } from '../../base/is-same.ts';
import { allOf, type Result } from '../../base/result.ts';
import { AMOUNT } from '../repair/repair-value.ts';
import { printWord, readWord, withStraightQuotes } from './words.ts';

const COMMENT = String.raw`(?:[#＃](?!/|v\d)|//|/\*|<!--).*`;
const QUOTED = String.raw`"(?:[^"\\]|\\.)*"|[“”„«「][^“”„«»「」]{0,400}[“”»」]|['‘](?=\d|[^'’]{0,400} )[^'’]{0,400}['’]`;
/** A number or range with its unit. In `-5ms -1ms` the second sign begins a value. */
const AMOUNTS = String.raw`${AMOUNT}(?:(?: ?\.\. ?|(?<! )[-–]| [-–] | to )${AMOUNT})?(?: ?(?:%|per ?cent|ppm|bytes))?(?<! )`;
const VALUE = new RegExp(String.raw`${COMMENT}|(?<value>${QUOTED}|${AMOUNTS})[,;，]?(?= |$)|(?<word>\S+)`, 'gis');

/** `words` are those after the setting, with their quotes. */
export function readVariedValues(words: readonly string[]): Result<readonly string[], string> {
  const line = words.join(' ').replace(/^[[{(] ?(\d[\w %.,;-]{0,2000})[\]})]$/, '$1');
  const values = [...line.matchAll(VALUE)].flatMap(
    ({ groups }) => groups?.value ?? groups?.word?.replace(/[,;，]$/, '') ?? [],
  );
  return allOf(values.filter(Boolean).map((one) => readWord(/^'\D\S*'$/.test(one) ? one : withStraightQuotes(one))));
}

/** With quotes wherever the line would be read in another way. */
export function printVariedValues(values: readonly string[]): readonly string[] {
  const words = values.map(printWord);
  const read = readVariedValues(words);
  return read.ok && isSame(read.value, values) ? words : values.map((value) => JSON.stringify(value));
}
