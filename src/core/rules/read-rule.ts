/** Reads the text of a rule: an expression over its facts. The text may come from a stranger's link. */

import { own } from '../base/own.ts';
import { fail, type Result } from '../base/result.ts';
import { quote, unknownWord } from '../base/sentences.ts';
import { type Expression, FUNCTIONS, type Values } from '../language/expression.ts';
import { withAdvice } from '../language/habits.ts';
import { Parser } from '../language/parser.ts';
import { commonType, operation, typeText } from '../language/types.ts';
import { misunderstand, understood, Words } from '../language/words.ts';

/** Its terms are the names of facts. */
export type RuleExpression = Expression<string>;

export interface Signature {
  readonly facts: readonly { readonly name: string; readonly type: keyof Values; readonly meaning: string }[];
  readonly gives: keyof Values;
  /** The only texts that mean something in this rule. They may be typed without quotes. */
  readonly choices?: readonly string[];
}

/** Several times the longest rule of a textbook. A rule runs at almost every event. */
export const MAX_RULE_LENGTH = 400;
const MAX_NESTING = 20;

export const WORD =
  /["'“”‘’][^"'“”‘’]*["'“”‘’]|\d+(?:\.\d+)?\s+(?:ms|s)\b|[\p{L}\d_.]+|[=!]==?|<[=>]|>=|=[<>]|\/\/|&&|\|\||\S/gu;
const KEYWORDS = ['and', 'or', 'not', 'if', 'then', 'else'];
export const CONSTANTS = { true: true, yes: true, false: false, no: false, none: null, null: null, nil: null };

/** Signs of other languages, which have no single meaning here. */
const INSTEAD = {
  '⊥': 'none',
  '·': '*',
  '⌈': 'ceil(…)',
  '⌊': 'floor(…)',
  '//': 'floor(a / b)',
  '=>': '>=',
  '=<': '<=',
  '&': 'and',
  '|': 'or',
  '?': 'if … then … else …',
};

export function readRule(text: string, rule: Signature): Result<RuleExpression, string> {
  const { facts, gives } = rule;
  const read = understood(() => {
    const parser = new Parser<string>(new Words(expressionWords(text, 'rule')), {
      phrase: choice,
      operand: (one) => operand(one, rule),
    });
    const expression = parser.expression();
    parser.words.expectEnd();
    const advice = expression.kind === '=' ? '; write only the new value, without "="' : '';
    if (commonType([gives, expression.type]) !== gives)
      misunderstand(`this rule gives ${typeText(gives)}, but the text gives ${typeText(expression.type)}${advice}`);
    return expression;
  });
  const names = facts.map(({ name }) => name).join(', ');
  if (read.ok) return read;
  const error = withAdvice(read.error, text.slice(0, MAX_RULE_LENGTH), 'rule');
  return fail(error.includes(names) ? error : `${error} (facts: ${names})`);
}

export function expressionWords(text: string, what: 'rule' | 'goal'): readonly string[] {
  if (text.length > MAX_RULE_LENGTH) misunderstand(`a ${what} has at most ${MAX_RULE_LENGTH} characters`);
  const words =
    text
      .normalize('NFKC')
      .replace(/\p{Cf}|[\s;.]+$/gu, '')
      .match(WORD) ?? misunderstand(`the ${what} is empty`);
  let depth = 0;
  return words.map((word) => {
    depth += Number('(['.includes(word)) - Number(')]'.includes(word));
    if (depth > MAX_NESTING) misunderstand(`a ${what} has at most ${MAX_NESTING} brackets within each other`);
    const instead = own(INSTEAD, word);
    if (instead !== undefined) misunderstand(`write "${instead}" instead of "${word}"`);
    const plain = word.toLowerCase().replace(/^math\./, '');
    return [...KEYWORDS, ...FUNCTIONS].includes(plain) ? plain : word;
  });
}

/** Queries lack it: there these words can name a step or a value. */
function choice(parser: Parser<string>): RuleExpression | undefined {
  const { words } = parser;
  if (!words.skip('if')) return undefined;
  const test = parser.expression();
  words.expect('then', 'after the condition');
  const yes = parser.expression();
  words.expect('else', 'after "if … then …"');
  return operation('if', [test, yes, parser.expression()]);
}

function operand(parser: Parser<string>, { facts, choices }: Signature): RuleExpression {
  const { words } = parser;
  if (words.skip('[')) return operation('list', parser.items(']'));
  if (/^\d/.test(words.peek(1)) && words.skip('-')) return amount(words.take(), -1);
  if (/^\d/.test(words.peek())) return amount(words.take(), 1);
  if (/^["'“”‘’]/.test(words.peek())) return quoted(words.take(), choices);
  if (!/^[\p{L}_]/u.test(words.peek()) || KEYWORDS.includes(words.peek()))
    misunderstand(`a value is missing${words.found()}`);
  const word = words.take();
  const plain = word.toLowerCase().replaceAll('_', '');
  const fact = facts.find(({ name }) => name.toLowerCase() === plain);
  if (fact !== undefined) return { kind: 'term', term: fact.name, type: fact.type };
  const value = own(CONSTANTS, plain);
  if (value !== undefined) return { kind: 'constant', value, type: value === null ? 'none' : 'condition' };
  if (choices && (choices.includes(plain) || facts.length === 0)) return quoted(`'${word}'`, choices);
  if (facts.length === 0) misunderstand(`${quote(word)} has no meaning: this rule has no facts, and is true or false`);
  if (words.peek() === '(') misunderstand(unknownWord(word, 'not a function', FUNCTIONS));
  const message = unknownWord(
    word,
    'not a fact of this rule',
    facts.map(({ name }) => name),
  );
  const mayBeText = !message.endsWith('?') && facts.some(({ type }) => type === 'text');
  return misunderstand(mayBeText ? `${message}; a word stands in quotes` : message);
}

function amount(word: string, sign: number): RuleExpression {
  const [, digits, unit] =
    /^(\d{1,12}(?:\.\d{1,6})?)\s*(ms|s)?$/.exec(word) ??
    misunderstand(`${quote(word)} is neither a number of up to 12 digits nor a time such as 50ms`);
  const value = sign * Number(digits);
  if (unit === undefined) return { kind: 'constant', value, type: 'number' };
  return { kind: 'constant', value: Math.round(value * (unit === 's' ? 1e6 : 1e3)), type: 'time' };
}

function quoted(word: string, choices: Signature['choices']): RuleExpression {
  if (word.length === 1) misunderstand('a quote is never closed');
  const value = choices ? word.slice(1, -1).toLowerCase() : word.slice(1, -1);
  if (choices?.includes(value) === false) misunderstand(unknownWord(value, 'not a choice of this rule', choices));
  return { kind: 'constant', value, type: 'text' };
}
