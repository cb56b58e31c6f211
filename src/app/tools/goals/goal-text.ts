/** Reads and writes the conditions of a goal that the cards show, such as `S1.term > 3`. All other text stays. */

import { isComparison } from '../../../core/language/expression.ts';
import { Words } from '../../../core/language/words.ts';
import { WORD } from '../../../core/rules/read-rule.ts';
import { literalOf, QUOTES, SIMPLE_VALUE } from '../../../core/sim/goal/print-value.ts';
import { RESERVED } from '../../../core/sim/goal/read-goal.ts';

export interface Token {
  /** An operator or keyword in its standard spelling. */
  readonly word: string;
  readonly from: number;
  readonly to: number;
}

/** The parts between `and`. Where a goal has `then`, the cards show the state after the last one. */
interface Parts {
  readonly before: string;
  readonly parts: readonly string[];
}

export function tokensOf(text: string): readonly Token[] {
  return [...text.matchAll(WORD)].map(({ 0: written, index }) => ({
    word: RESERVED.includes(written.toLowerCase()) ? written.toLowerCase() : new Words([written]).peek(),
    from: index,
    to: index + written.length,
  }));
}

/** What the goal asks of a field such as `S1.term`, as a card shows it: `3` or `> 3`. */
export function conditionsOn(goal: string, field: string): readonly string[] {
  return partsOf(goal).parts.flatMap((part) => conditionIn(part, field) ?? []);
}

/** Whether the goal says more than conditions on these fields. */
export function saysMore(goal: string, fields: readonly string[]): boolean {
  const { before, parts } = partsOf(goal);
  return before !== '' || parts.some((part) => fields.every((field) => conditionIn(part, field) === undefined));
}

/** Replaces the conditions on a field by what a card says. An empty text removes them. */
export function withCondition(goal: string, field: string, typed: string): string {
  const [first] = tokensOf(typed);
  const by = first !== undefined && isComparison(first.word) ? first : undefined;
  const value = typed.slice(by?.to ?? 0).trim();
  const added = value === '' ? [] : [`${field} ${by?.word ?? '='} ${literalOf(value)}`];
  const { before, parts } = partsOf(goal);
  const place = parts.findIndex((part) => conditionIn(part, field) !== undefined);
  if (place < 0) return added.reduce(withPart, goal);
  const others = parts.filter((part) => conditionIn(part, field) === undefined);
  return joined({ before, parts: others.toSpliced(place, 0, ...added) });
}

/** Adds a part with `and`. It goes before a part that is still unfinished, which would swallow it. */
export function withPart(goal: string, part: string): string {
  const { before, parts } = partsOf(goal);
  const isOpen = tokensOf(parts.at(-1) ?? '').reduce((depth, { word }) => depth + depthChange(word), 0) !== 0;
  const all = parts.toSpliced(isOpen ? -1 : parts.length, 0, part);
  return joined({ before, parts: all.length > 1 ? all.map(bracketed) : all });
}

function conditionIn(part: string, field: string): string | undefined {
  const [left, by] = tokensOf(part);
  if (left?.word.toLowerCase() !== field.toLowerCase() || by === undefined || !isComparison(by.word)) return undefined;
  const value = part.slice(by.to).trim();
  if (!SIMPLE_VALUE.test(value)) return undefined;
  const bare = value.replace(QUOTES, '');
  const shown = bare !== '' && literalOf(bare) === value ? bare : value;
  return by.word === '=' ? shown : `${by.word} ${shown}`;
}

function partsOf(goal: string): Parts {
  const text = goal.replace(/[\s?;]+$/, '');
  const start = outermost(text, 'then').at(-1)?.to ?? 0;
  const state = text.slice(start);
  const ands = outermost(state, 'or').length > 0 ? [] : outermost(state, 'and');
  const parts = [0, ...ands.map(({ to }) => to)].map((from, index) => state.slice(from, ands[index]?.from).trim());
  return { before: text.slice(0, start), parts: parts.filter((part) => part !== '') };
}

function joined({ before, parts }: Parts): string {
  return `${before} ${parts.join(' and ')}`.trim();
}

function bracketed(part: string): string {
  return ['or', 'then'].some((word) => outermost(part, word).length > 0) ? `(${part})` : part;
}

/** The occurrences of a word outside all brackets. */
function outermost(text: string, wanted: string): readonly Token[] {
  let depth = 0;
  return tokensOf(text).filter(({ word }) => {
    depth += depthChange(word);
    return depth === 0 && word === wanted;
  });
}

function depthChange(word: string): number {
  return Number(word === '(' || word === '[') - Number(word === ')' || word === ']');
}
