/** Finds what has one meaning in this language, and another in textbooks or in programs. */

import { type Expression, isComparison } from './expression.ts';

/** `parts` are all the expressions of the text, the whole one first. */
export function ambiguityIn(text: string, parts: readonly Expression<unknown>[]): string | undefined {
  const [number] = /(?<![\w.])(?:\d+,\d+|[1-9]\d{0,2}\.\d{3})(?!\d|\s*s\b)/.exec(text.replace(/\[[^\]]*\]/g, '')) ?? [];
  if (number !== undefined)
    return `in ${number}, a comma parts two values and a point begins the decimals; thousands have no separator`;
  if (/\d[⁰¹²³⁴-⁹]/.test(text)) return 'there are no powers: a raised digit is read as a plain one';
  if (parts.some(dependsOnRounding))
    return '"/" does not round, so 3 / 2 is 1.5. To round down, use floor: a majority of n is floor(n / 2) + 1';
  const [whole] = parts;
  if (whole?.type === 'number' && hasFraction(whole) && parts.some(isFixedFraction))
    return 'the result is rounded down; write floor(…) to say so, or ceil(…) to round up';
  return parts.map(aboutLists).find(Boolean);
}

function isFixedFraction(part: Expression<unknown>): boolean {
  return part.kind === '/' && part.parts[0]?.kind === 'constant';
}

function aboutLists(part: Expression<unknown>): string | undefined {
  if (!('parts' in part)) return undefined;
  const { kind, type, parts } = part;
  if ((kind === '+' || kind === '-') && type === 'list' && parts.some((one) => one.type === 'number'))
    return `"${kind}" with a number changes every entry of the list`;
  return /^[<>]|^m(?:in|ax)$/.test(kind) && parts.length > 1 && parts.every((one) => one.kind === 'list')
    ? 'lists are compared entry by entry, like vector clocks. To let the first entry decide, write a > b or (a = b and c >= d)'
    : undefined;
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
