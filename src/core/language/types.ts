/** Checks types while an expression is read, so that evaluating it cannot fail. */
import { listOf } from '../base/words.ts';
import type { Expression, Operator, Type } from './expression.ts';
import { misunderstand } from './words.ts';

export function operation<Term>(kind: Operator, parts: readonly Expression<Term>[]): Expression<Term> {
  const divisor = kind === '/' ? parts[1] : undefined;
  if (divisor && (divisor.kind !== 'constant' || divisor.value === 0))
    misunderstand('"/" divides only by a fixed number other than 0, as in "/ 2"');
  const types = parts.map(({ type }) => type);
  const type = typeOf(kind, types);
  if (type !== undefined) return { kind, parts, type };
  const isLogic = kind === 'and' || kind === 'or' || kind === 'not';
  const hint = isLogic
    ? ': a comparison, such as = or >, is missing'
    : types.includes('time') && types.includes('number')
      ? ': a time has a unit, as in 50ms, and a number has none'
      : '';
  return misunderstand(`"${kind}" does not work on ${listOf(types.map(typeText)) || 'nothing'}${hint}`);
}

export function typeText(type: Type): string {
  return type === 'none' ? type : `a ${type === 'any' ? 'value' : type}`;
}

/** The type that values of all these types fit; undefined if there is none. */
export function commonType(types: readonly Type[]): Type | undefined {
  if (types.includes('any')) return types.includes('condition') ? undefined : 'any';
  const mayBeNone = (type: Type) => type === 'ballot' || type === 'process' || type === 'text';
  return types.find((type) => types.every((other) => other === type || (other === 'none' && mayBeNone(type))));
}

function typeOf(kind: Operator, types: readonly Type[]): Type | undefined {
  const common = commonType(types);
  const among = (...allowed: readonly Type[]) => (common === 'any' ? common : allowed.find((one) => one === common));
  const isOneList = types.length === 1 && common === 'list';
  switch (kind) {
    case 'if':
      return types[0] === 'condition' ? commonType(types.slice(1)) : undefined;
    case 'and':
    case 'or':
    case 'not':
      return common === 'condition' ? common : undefined;
    case '=':
    case '!=':
      return common && 'condition';
    case '<':
    case '<=':
    case '>':
    case '>=':
      return among('number', 'time', 'list', 'ballot') && 'condition';
    case 'min':
    case 'max':
      return isOneList ? 'number' : among('number', 'time', 'list', 'ballot');
    case '+':
    case '-':
      return among('number', 'time', 'list') ?? scaled(types, 'list');
    case '*':
      return among('number') ?? scaled(types, 'time') ?? scaled(types, 'list');
    case '/':
      return among('number') ?? (types[0] === 'time' ? scaled(types, 'time') : undefined);
    case 'floor':
    case 'ceil':
    case 'abs':
      return types.length === 1 ? among('number', 'time') : undefined;
    case 'sum':
    case 'length':
      return types.length === 1 && among('list') ? 'number' : undefined;
    case 'list':
      return types.every((type) => type === 'number') ? 'list' : undefined;
  }
}

/** `type`, if it stands beside a number. */
function scaled(types: readonly Type[], type: Type): Type | undefined {
  return types.includes(type) && types.includes('number') ? type : undefined;
}
