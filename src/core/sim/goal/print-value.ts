/** Writes values so that a goal reads them back. */

import type { Value } from '../../language/expression.ts';
import { printValue } from '../../rules/print-rule.ts';
import { RESERVED } from './read-goal.ts';

/** A name, number, field, quoted text or list. */
export const SIMPLE_VALUE = /^(?:-?[\p{L}\d_.]+(?:-[\p{L}\d_]+)*|\[[^[\]]*\]|"[^"]*"|'[^']*')$/u;
export const QUOTES = /["'“”‘’]/g;

/** A value as a goal writes it. */
export function valueText(value: Value): string {
  return typeof value === 'object' ? printValue(value) : literalOf(String(value));
}

export function literalOf(text: string): string {
  const isNumber = /^-?\d+(?:\.\d+|\.\p{L}\w*)?$/u.test(text);
  const isPlain = SIMPLE_VALUE.test(text) && !/^[-\d.]/.test(text) && !RESERVED.includes(text.toLowerCase());
  return isNumber || isPlain ? text : `"${text.replace(QUOTES, '')}"`;
}
