/** Compiles an expression to closures. They never throw. */
import { capped } from '../base/overflow.ts';
import { compareNames } from '../base/rank.ts';
import type { Ballot, Comparison, Expression, Value } from './expression.ts';

/** undefined: a run has no such event or field. Every comparison with it is false. */
type Known = Value | undefined;

export type Compiled<Input> = (input: Input) => Known;

/** By the order of two values. NaN stands for two that differ and have no order. */
const TESTS: Readonly<Record<Comparison, (order: number) => boolean>> = {
  '=': (order) => order === 0,
  '!=': (order) => order !== 0,
  '<': (order) => order < 0,
  '<=': (order) => order <= 0,
  '>': (order) => order > 0,
  '>=': (order) => order >= 0,
};

type Arithmetic = (a: number, b: number) => number;

const ARITHMETIC = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  floor: Math.floor,
  ceil: Math.ceil,
  abs: Math.abs,
} satisfies Record<string, Arithmetic>;

export function compile<Term, Input>(
  expression: Expression<Term>,
  term: (term: Term) => Compiled<Input>,
): Compiled<Input> {
  if (expression.kind === 'term') return term(expression.term);
  if (expression.kind === 'constant') return () => expression.value;
  const { kind } = expression;
  const parts = expression.parts.map((part) => compile(part, term));
  const zero = () => 0;
  const [a = zero, b = zero, c = zero] = parts;
  switch (kind) {
    case 'if':
      return (input) => (a(input) ? b(input) : c(input));
    case 'or':
      return (input) => a(input) || b(input);
    case 'and':
      return (input) => a(input) && b(input);
    case 'not':
      return (input) => !a(input);
    case 'list':
      return (input) => parts.map((part) => Number(part(input)));
    case 'length':
      return (input) => itemsOf(a(input)).length;
    case 'sum':
      return (input) => itemsOf(a(input)).reduce<Known>((sum, item) => calculate(ARITHMETIC['+'], sum, item), 0);
    case 'min':
    case 'max':
      if (parts.length === 1) return (input) => extremeItem(kind, a(input));
      return parts.reduce((left, right) => (input) => extreme(kind, left(input), right(input)));
    case '+':
    case '-':
    case '*':
    case '/':
    case 'floor':
    case 'ceil':
    case 'abs': {
      const apply = ARITHMETIC[kind];
      return (input) => calculate(apply, a(input), b(input));
    }
    default:
      return comparing(kind, a, b);
  }
}

export function comparing<Input>(by: Comparison, a: Compiled<Input>, b: Compiled<Input>): (input: Input) => boolean {
  const test = TESTS[by];
  return (input) => {
    const left = a(input);
    const right = b(input);
    if (typeof left === 'number' && typeof right === 'number') return test(left - right);
    if (left === undefined || right === undefined) return false;
    // Texts have no order, not even equal ones.
    if (typeof left !== 'string' && typeof right !== 'string') return test(orderOf(left, right));
    return by === (left !== null && right !== null && String(left) === String(right) ? '=' : '!=');
  };
}

/** Negative if `a` is lower. `none` is below every ballot, and lists are ordered like vector clocks. */
export function orderOf(a: Known, b: Known): number {
  if (a === b) return 0;
  if (typeof a === 'number' && typeof b === 'number') return a - b;
  if (typeof a !== 'object' || typeof b !== 'object') return roundOf(a) - roundOf(b);
  if (a === null || b === null) return a === null ? -1 : 1;
  if ('round' in a && 'round' in b) return a.round - b.round || compareNames(a.process, b.process);
  const gaps = itemsOf(calculate(ARITHMETIC['-'], a, b));
  const isAbove = gaps.some((gap) => gap > 0);
  const isBelow = gaps.some((gap) => gap < 0);
  if (isAbove && isBelow) return Number.NaN;
  return Number(isAbove) - Number(isBelow) || itemsOf(a).length - itemsOf(b).length;
}

/** A goal may compare a ballot with a number, as textbooks do. */
export function roundOf(value: Known): number {
  if (typeof value === 'number') return value;
  return isBallot(value) ? value.round : Number.NaN;
}

function extreme(kind: 'min' | 'max', a: Known, b: Known): Known {
  if (a === undefined || b === undefined) return undefined;
  if (a === null || b === null) return kind === 'min' ? null : (a ?? b);
  if (isBallot(a) && isBallot(b)) return orderOf(a, b) < 0 === (kind === 'min') ? a : b;
  return calculate(kind === 'min' ? Math.min : Math.max, isBallot(a) ? a.round : a, isBallot(b) ? b.round : b);
}

export function isBallot(value: unknown): value is Ballot {
  return typeof value === 'object' && value !== null && 'round' in value;
}

function extremeItem(kind: 'min' | 'max', list: Known): Known {
  return Array.isArray(list) ? list.reduce((one, other) => extreme(kind, one, other), list[0] ?? 0) : list;
}

/** Lists are calculated item by item. A result stops at the largest exact integer. */
function calculate(apply: Arithmetic, a: Known, b: Known): Known {
  if (typeof a === 'number' && typeof b === 'number') return capped(apply(a, b));
  if (!Array.isArray(a) && !Array.isArray(b)) return undefined;
  const item = (value: Known, place: number) => (Array.isArray(value) ? (value[place] ?? 0) : value);
  const longer = itemsOf(a).length < itemsOf(b).length ? b : a;
  return itemsOf(longer).map((_, place) => Number(calculate(apply, item(a, place), item(b, place))));
}

function itemsOf(value: Known): readonly number[] {
  return Array.isArray(value) ? value : [];
}
