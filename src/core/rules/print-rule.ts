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

/** Why a rule gave its result, as a true statement: `lastTerm 1 < myLastTerm 2`. Empty if no fact had a part in it. */
export function reasonOf(use: Pick<RuleUse, 'expression' | 'facts'>, nameOf = (fact: string) => fact): string {
  const facts = Object.fromEntries(Object.entries(use.facts).map(([name, value]) => [nameOf(name), value]));
  const parts = decidingParts(renamed(use.expression, nameOf), facts);
  return [...new Set(parts.map((part) => statementOf(part, facts)))].join(', ');
}

function renamed(part: RuleExpression, nameOf: (fact: string) => string): RuleExpression {
  if (part.kind === 'term') return { ...part, term: nameOf(part.term) };
  return part.kind === 'constant' ? part : { ...part, parts: part.parts.map((one) => renamed(one, nameOf)) };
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

function statementOf(part: RuleExpression, facts: Facts): string {
  const resultOf = (one: RuleExpression) => compileOverFacts(one)(facts);
  if (part.kind === 'term') return `${part.term} = ${tokensOf(part, facts)[0]?.value}`;
  const [left, right] = 'parts' in part && isComparison(part.kind) ? part.parts : [];
  if (!left || !right) return `${printRule(part, facts)} = ${printValue(resultOf(part), part.type)}`;
  const none =
    [left, right].every((one) => resultOf(one) === null) && [left, right].filter(({ kind }) => kind !== 'constant');
  if (none) return [...none.map((one) => printRule(one)), 'none'].join(' = ');
  if (resultOf(part) === true) return printRule(part, facts);
  const order = orderOf(resultOf(left), resultOf(right));
  const sign = order === 0 ? '=' : order < 0 ? '<' : order > 0 ? '>' : left.type === 'list' ? '∥' : '≠';
  return `${printRule(left, facts)} ${sign} ${printRule(right, facts)}`;
}
