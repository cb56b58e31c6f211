/** Finds what has one meaning in this language, and another in textbooks or in programs. */

import { type Expression, isComparison } from './expression.ts';

/** `parts` are all the expressions of the text. */
export function ambiguityIn(text: string, parts: readonly Expression<unknown>[]): string | undefined {
  const [number] = /(?<![\w.])(?:0,\d+|\d+,\d{3}|[1-9]\d{0,2}\.000)(?!\d)/.exec(text.replace(/\[[^\]]*\]/g, '')) ?? [];
  if (number !== undefined)
    return `in ${number}, a comma parts two values and a point begins the decimals; thousands have no separator`;
  if (/\d[⁰¹²³⁴-⁹]/.test(text)) return 'there are no powers: a raised digit is read as a plain one';
  if (parts.some(dependsOnRounding))
    return '"/" does not round, so 3 / 2 + 1 is 2.5. To round down, write floor(… / 2); a majority is floor(… / 2) + 1';
  return undefined;
}

/** For whole numbers, `a > b / 2` means the same with and without rounding down, but `a >= b / 2` does not. */
function dependsOnRounding(part: Expression<unknown>): boolean {
  const { kind } = part;
  const [left, right] = 'parts' in part && isComparison(kind) ? part.parts : [];
  return (kind !== '<' && kind !== '>=' && hasFraction(left)) || (kind !== '>' && kind !== '<=' && hasFraction(right));
}

function hasFraction(part: Expression<unknown> | undefined): boolean {
  if (part === undefined || !('parts' in part) || part.type === 'time' || part.type === 'condition') return false;
  return part.kind === '/' || (part.kind !== 'floor' && part.kind !== 'ceil' && part.parts.some(hasFraction));
}
