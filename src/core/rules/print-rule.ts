/** Prints an expression with the values of its facts, and finds the comparisons that decided it. */

import { own } from '../base/own.ts';
import { abridged } from '../base/words.ts';
import { orderOf } from '../language/compile.ts';
import { isComparison, type Type, type Value } from '../language/expression.ts';
import type { RuleExpression } from './read-rule.ts';
import { compileOverFacts, type Facts, type RuleUse } from './rule.ts';

export interface Token {
  readonly text: string;
  /** For a fact: its value. */
  readonly value?: string;
  /** It belongs to a comparison that decided. */
  readonly decides?: boolean;
}

/** How tightly each operator binds. Facts, constants and calls bind tightest. */
const BINDING = { if: 0, or: 1, and: 2, not: 3, '+': 5, '-': 5, '*': 6, '/': 6 };
const SIGNS = { '>=': '≥', '<=': '≤', '!=': '≠' };

/** The tokens include their spaces. Without their values they are a text that `readRule` reads. */
export function tokensOf(whole: RuleExpression, facts?: Facts): readonly Token[] {
  const deciding = facts ? decidingParts(whole, facts) : [];
  const print = (part: RuleExpression, within: number): readonly Token[] => {
    const tokens = layOut(part, print, facts).map((one) => (deciding.includes(part) ? { ...one, decides: true } : one));
    return bindingOf(part) < within ? [{ text: '(' }, ...tokens, { text: ')' }] : tokens;
  };
  return print(whole, 0);
}

/** `max(clock 3, received 5) + 1`, or without `facts` the plain expression. */
export function printRule(expression: RuleExpression, facts?: Facts): string {
  return tokensOf(expression, facts)
    .map(({ text, value }) => (value === undefined ? text : `${text} ${value}`))
    .join('');
}

/** How a reason is written. */
export interface Wording {
  print(expression: RuleExpression, facts?: Facts): string;
  value(value: Value | undefined, type: Type): string;
  /** A fact that decides by itself. */
  alone(name: string, value: string): string;
}

const AS_TYPED: Wording = { print: printRule, value: printValue, alone: (name, value) => `${name} = ${value}` };

/** Why a rule gave its result, as a true statement: `lastTerm 1 < myLastTerm 2`. Empty if no fact had a part in it. */
export function reasonOf({ expression, facts }: Pick<RuleUse, 'expression' | 'facts'>, wording = AS_TYPED): string {
  return [...new Set(decidingParts(expression, facts).map((part) => statementOf(part, facts, wording)))].join(', ');
}

export function printValue(value: Value | undefined, type?: Type): string {
  if (typeof value === 'number' && type === 'time') return `${value / 1000}ms`;
  if (typeof value !== 'object' || value === null) return String(value ?? 'none');
  return 'round' in value ? `${value.round}.${value.process}` : `[${value.join(',')}]`;
}

function bindingOf({ kind }: RuleExpression): number {
  return isComparison(kind) ? 4 : (own(BINDING, kind) ?? 7);
}

function layOut(
  part: RuleExpression,
  print: (part: RuleExpression, within: number) => readonly Token[],
  facts?: Facts,
): readonly Token[] {
  const { kind, type } = part;
  if (kind === 'term')
    return [{ text: part.term, ...(facts && { value: abridged(printValue(facts[part.term], type), 40) }) }];
  if (kind === 'constant') return [{ text: type === 'text' ? `'${part.value}'` : printValue(part.value, type) }];
  const binding = bindingOf(part);
  const each = (before: readonly string[], within: readonly number[] = []) =>
    part.parts.flatMap((inner, place) => [{ text: before[place] ?? ', ' }, ...print(inner, within[place] ?? 0)]);
  if (kind === 'if') return each(['if ', ' then ', ' else ']);
  if (kind === 'not') return each(['not '], [5]);
  // Not everybody knows that `and` binds tighter.
  if (kind === 'or') return each(['', ' or '], [part.parts[0]?.kind === 'or' ? binding : BINDING.not, BINDING.not]);
  if (binding < 7)
    return each(['', ` ${own(SIGNS, kind) ?? kind} `], [binding + Number(isComparison(kind)), binding + 1]);
  return [{ text: kind === 'list' ? '[' : `${kind}(` }, ...each(['']), { text: kind === 'list' ? ']' : ')' }];
}

/** One true part decides an `or`, and one false part an `and`. Otherwise all parts do. */
function decidingParts(part: RuleExpression, facts: Facts): readonly RuleExpression[] {
  const isTrue = (one?: RuleExpression) => one !== undefined && compileOverFacts(one)(facts) === true;
  const within = (parts: readonly RuleExpression[]) => parts.flatMap((one) => decidingParts(one, facts));
  switch (part.kind) {
    case 'constant':
      return [];
    case 'not':
      return within(part.parts);
    case 'if':
      return within(part.parts.toSpliced(isTrue(part.parts[0]) ? 2 : 1, 1));
    case 'and':
    case 'or': {
      const alone = part.parts.find((one) => isTrue(one) === (part.kind === 'or'));
      return within(alone ? [alone] : part.parts);
    }
    default:
      return [part];
  }
}

function statementOf(part: RuleExpression, facts: Facts, { print, value, alone }: Wording): string {
  const resultOf = (one: RuleExpression) => compileOverFacts(one)(facts);
  if (part.kind === 'term') return alone(print(part), abridged(value(facts[part.term], part.type), 40));
  const [left, right] = 'parts' in part && isComparison(part.kind) ? part.parts : [];
  if (!left || !right) return `${print(part, facts)} = ${value(resultOf(part), part.type)}`;
  const none =
    [left, right].every((one) => resultOf(one) === null) && [left, right].filter(({ kind }) => kind !== 'constant');
  if (none) return [...none.map((one) => print(one)), 'none'].join(' = ');
  if (resultOf(part) === true) return print(part, facts);
  const order = orderOf(resultOf(left), resultOf(right));
  const sign = order === 0 ? '=' : order < 0 ? '<' : order > 0 ? '>' : left.type === 'list' ? '∥' : '≠';
  return `${print(left, facts)} ${sign} ${print(right, facts)}`;
}
