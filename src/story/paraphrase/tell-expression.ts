/** An expression in words. Arithmetic keeps its signs, and brackets show what belongs together. */

import * as strings from '#strings/paraphrase.ts';
import { own } from '../../core/base/own.ts';
import type { Expression, Value } from '../../core/language/expression.ts';
import { printValue } from '../../core/rules/print-rule.ts';
import { printDuration } from '../../core/scenario/units.ts';

const ARITHMETIC = ['+', '-', '*', '/'];
const LOGIC = ['and', 'or', 'not'];

/** `tell` has the words for each part. */
export function tellExpression<Term>(
  whole: Exclude<Expression<Term>, { readonly kind: 'term' }>,
  tell: (part: Expression<Term>) => string,
): string {
  if (whole.kind === 'constant') return tellConstant(whole.value, whole.unit);
  const { kind, parts } = whole;
  const peers = ARITHMETIC.includes(kind) ? ARITHMETIC : LOGIC.filter((one) => one !== kind);
  const texts = parts.map((part) => (peers.includes(part.kind) ? `(${tell(part)})` : tell(part)));
  const [left = '', right = ''] = texts;
  const phrases = {
    and: strings.and,
    or: strings.or,
    not: strings.not,
    '=': strings.is,
    '!=': strings.isNot,
    '>': strings.isAbove,
    '<': strings.isBelow,
    '>=': strings.isAtLeast,
    '<=': strings.isAtMost,
  };
  return (
    own(phrases, kind)?.(left, right) ??
    (ARITHMETIC.includes(kind) ? texts.join(` ${kind} `) : `${kind}(${texts.join(', ')})`)
  );
}

export function tellConstant(value: Value, unit?: 'time' | 'share'): string {
  if (unit === 'time')
    return printDuration(Number(value))
      .replace(/(?=[a-z])/, ' ')
      .replace('us', 'µs');
  return unit ? `${Number((100 * Number(value)).toPrecision(12))} %` : printValue(value);
}
