/** The WHERE and SET clauses of statements, over one table with the columns `key` and `value`. */
import { fail, ok, type Result } from '../../toolkit.ts';
import type { Item } from './messages.ts';

interface Comparison {
  readonly column: 'key' | 'value';
  readonly modulus: number | null;
  /** Made of the outcomes that it accepts: `<=` is less or equal, and `<>` less or greater. */
  readonly operator: string;
  /** Several for `in`. */
  readonly operands: readonly string[];
}

/** Alternatives (`or`) of comparisons that must all hold (`and`). */
export type Predicate = readonly (readonly Comparison[])[];

export interface Assignment {
  /** The row, if the clause names it, as `x = x + 1` does. */
  readonly key: string | null;
  readonly operator: string;
  readonly operand: string;
}

export interface Clauses {
  readonly where?: string;
  readonly set?: string;
}

const WORD = String.raw`[\p{L}\p{N}_.:/@-]+`;
const LITERAL = `(?:'[^']*'|${WORD})`;
const COMPARISON = new RegExp(
  String.raw`^\s*(key|id|value)\b\s*(?:%\s*([1-9]\d{0,14})\s*)?` +
    String.raw`(?:(<=|>=|<>|!=|==|=|<|>)\s*(${LITERAL})|in\s*\((\s*${LITERAL}(?:\s*,\s*${LITERAL})*)\s*\))` +
    String.raw`(?:\s+(and|or)\s|\s*$)`,
  'iu',
);
const ASSIGNMENT = new RegExp(
  String.raw`^(?:(${WORD})\s*=\s*)?(?:('[^']*'|-?\d+(?:\.\d+)?)|(${WORD})\s*([-+*])\s*(-?\d{1,15}))$`,
  'u',
);
const NUMBER = /^-?\d{1,15}(?:\.\d+)?$/;

export function parseClauses({
  where,
  set,
}: Clauses): Result<{ readonly predicate: Predicate; readonly assignment: Assignment | null }, string> {
  const predicate: Result<Predicate, string> = where === undefined ? ok([[]]) : parseWhere(where);
  if (!predicate.ok) return predicate;
  const assignment = set === undefined ? ok(null) : parseSet(set);
  if (!assignment.ok) return assignment;
  const key = assignment.value?.key;
  const row: Comparison[] = key == null ? [] : [{ column: 'key', modulus: null, operator: '=', operands: [key] }];
  if (key != null && predicate.value.flat().some(({ column }) => column === 'key'))
    return fail(`set names the key ${key}, and where names keys too; the column is called value: set="value + 1"`);
  return ok({ predicate: predicate.value.map((all) => [...row, ...all]), assignment: assignment.value });
}

function parseWhere(text: string): Result<Predicate, string> {
  const alternatives: Comparison[][] = [[]];
  let rest = text;
  for (;;) {
    const [whole, column = '', modulus, operator = '=', one, list, joint] = COMPARISON.exec(rest) ?? [];
    if (whole === undefined)
      return fail(
        'where must compare key or value with a constant, as in where="value > 10 and key in (x, y)" or where="value % 3 = 0"',
      );
    alternatives.at(-1)?.push({
      column: column.toLowerCase() === 'value' ? 'value' : 'key',
      modulus: modulus === undefined ? null : Number(modulus),
      operator: operator === '!=' ? '<>' : operator,
      operands: (one ?? list)?.match(new RegExp(LITERAL, 'gu'))?.map(unquoted) ?? [],
    });
    if (joint === undefined) return ok(alternatives);
    if (joint.toLowerCase() === 'or') alternatives.push([]);
    rest = rest.slice(whole.length);
  }
}

function parseSet(text: string): Result<Assignment, string> {
  const [whole, target = 'value', constant, source = target, operator = '=', amount = ''] =
    ASSIGNMENT.exec(text.trim()) ?? [];
  const keyOf = (name: string): string | null => (name.toLowerCase() === 'value' ? null : name);
  if (whole === undefined || keyOf(source) !== keyOf(target))
    return fail(
      `set must be a number, a text in single quotes, or the row's own value with +, - or * and a whole number, as in set=5, set="'off'", set="value * 2" or set="x = x + 1"`,
    );
  return ok({ key: keyOf(target), operator, operand: unquoted(constant ?? amount) });
}

function unquoted(literal: string): string {
  return literal.startsWith("'") ? literal.slice(1, -1) : literal;
}

/** A row that is missing or deleted matches nothing. */
export function matches(predicate: Predicate, { key, value }: Item): boolean {
  return value !== null && predicate.some((all) => all.every((one) => holds(one, one.column === 'key' ? key : value)));
}

/** Numbers are compared as numbers, and texts as texts. A number and a text are only unequal. */
function holds({ modulus, operator, operands }: Comparison, text: string): boolean {
  const isNumber = NUMBER.test(text);
  if (modulus !== null && !isNumber) return false;
  const left = isNumber ? Number(text) % (modulus ?? Infinity) : text;
  return operands.some((operand) => {
    if (NUMBER.test(operand) !== isNumber) return operator === '<>';
    const right = isNumber ? Number(operand) : operand;
    return operator.includes(left < right ? '<' : left > right ? '>' : '=');
  });
}

/** The row's new value, or undefined if arithmetic meets anything but a whole number. A missing row counts as 0. */
export function assigned({ operator, operand }: Omit<Assignment, 'key'>, value: string | null): string | undefined {
  if (operator === '=') return operand;
  const amount = Number(operand);
  const result = operator === '*' ? Number(value) * amount : Number(value) + (operator === '-' ? -amount : amount);
  return /^-?\d{1,15}$/.test(value ?? '0') && Number.isSafeInteger(result) ? String(result) : undefined;
}
