/** From the words of a query to its meaning; what cannot be understood is said in a sentence. */
import { fail, ok, type Result } from '../../core/base/result.ts';
import { quote, unknownWord } from '../../core/scenario/sentences.ts';
import {
  AGGREGATES,
  type Aggregate,
  COMPARISONS,
  type Comparison,
  type Condition,
  type OneEvent,
  type Rows,
  type Value,
} from './query.ts';
import { literal, Misunderstood, misunderstand, unquoted, Words } from './query-words.ts';
import { KIND_WORDS, readSelection } from './read-selection.ts';

const PLACE = /^(\d{1,4})(?:st|nd|rd|th)$/;

export function readCondition(text: string): Result<Condition, string> {
  return read(text, condition);
}

export function readValue(text: string): Result<Value, string> {
  return read(text, value);
}

export function readEvent(text: string): Result<OneEvent, string> {
  return read(text, oneEvent);
}

function read<Meaning>(text: string, meaning: (words: Words) => Meaning): Result<Meaning, string> {
  try {
    const words = new Words(text);
    if (words.peek() === '') misunderstand('there is no query here, such as: claim linearizable broken');
    const read = meaning(words);
    if (words.peek() !== '') misunderstand(`${quote(words.peek())} has no meaning at this place`);
    return ok(read);
  } catch (error) {
    if (error instanceof Misunderstood) return fail(error.message);
    throw error;
  }
}

function condition(words: Words): Condition {
  const parts = [allOf(words)];
  while (words.skip('or')) parts.push(allOf(words));
  return parts.length === 1 && parts[0] !== undefined ? parts[0] : { kind: 'or', parts };
}

function allOf(words: Words): Condition {
  const parts = [single(words)];
  while (words.skip('and')) parts.push(single(words));
  return parts.length === 1 && parts[0] !== undefined ? parts[0] : { kind: 'and', parts };
}

function single(words: Words): Condition {
  if (words.skip('not') || words.skip('no')) return { kind: 'not', part: single(words) };
  if (words.skip('(')) {
    const inner = condition(words);
    words.expect(')', 'after what is in brackets');
    return inner;
  }
  if (words.skip('all', 'claims', 'hold')) return { kind: 'claims' };
  if (words.skip('claim')) return claim(words);
  if (words.skip('situation')) return { kind: 'situation', situation: name(words, 'a situation') };
  if (words.skip('rule', 'left', 'out')) return { kind: 'flaw', flaw: undefined };
  if (words.peek() === 'rule' && words.peek(2) === 'left') {
    const [, flaw] = [words.take(), words.take()];
    if (!words.skip('left', 'out')) misunderstand(`it is written: rule ${flaw} left out`);
    return { kind: 'flaw', flaw };
  }
  return aboutEvents(words);
}

function claim(words: Words): Condition {
  const claim = name(words, 'a claim');
  if (words.skip('broken')) return { kind: 'claim', claim, broken: true };
  if (words.skip('holds')) return { kind: 'claim', claim, broken: false };
  if (words.skip('upheld')) return { kind: 'upheld', claim };
  return misunderstand(`claim ${claim} is followed by "holds", "upheld" or "broken"`);
}

function name(words: Words, what: string): string {
  const found = words.take();
  return /^[\w-]+$/.test(found) || found.startsWith('"') ? unquoted(found) : misunderstand(`${what} is not named`);
}

/** Events that exist, an order of two events, or two values compared. */
function aboutEvents(words: Words): Condition {
  if (isKind(words)) return { kind: 'some', events: readSelection(words, oneEvent) };
  if (isEvent(words)) {
    const one = oneEvent(words);
    if (words.skip('happened', 'before')) return { kind: 'order', one, order: 'before', other: oneEvent(words) };
    if (words.skip('concurrent', 'with')) return { kind: 'order', one, order: 'concurrent', other: oneEvent(words) };
    return misunderstand('two events are compared by "happened before" or "concurrent with"');
  }
  const left = value(words);
  const by = words.peek();
  if (!isComparison(by)) return misunderstand(`a comparison, such as = or >, is missing${words.found()}`);
  words.take();
  return { kind: 'compare', left, by, right: value(words) };
}

function isComparison(word: string): word is Comparison {
  return COMPARISONS.some((one) => one === word);
}

function value(words: Words): Value {
  let left = product(words);
  while (words.peek() === '+' || words.peek() === '-') {
    const sign = words.take() === '+' ? 1 : -1;
    left = { kind: 'sum', sign, left, right: product(words) };
  }
  return left;
}

function product(words: Words): Value {
  let left = factor(words);
  while (words.skip('*')) left = { kind: 'product', left, right: factor(words) };
  return left;
}

function factor(words: Words): Value {
  if (words.skip('difference', 'between')) {
    const left = value(words);
    words.expect('and', 'between the two values of the difference');
    return { kind: 'difference', left, right: value(words) };
  }
  if (words.skip('longest', 'gap', 'between')) return { kind: 'gap', events: readSelection(words, oneEvent) };
  if (words.peek() === 'count' && words.peek(1) !== 'different' && words.peek(2) !== 'of') {
    words.take();
    return { kind: 'count', events: rows(words) };
  }
  const by = aggregate(words);
  if (words.peek(1) === 'of') {
    const field = words.take();
    words.take();
    return by === undefined
      ? { kind: 'field', field, event: oneEvent(words) }
      : { kind: 'aggregate', by, field, events: rows(words) };
  }
  if (by !== undefined) return misunderstand(`it is written: ${by} FIELD of EVENTS`);
  const word = words.take();
  if (word === '' || word === '(' || word === ')') return misunderstand('a value is missing at the end');
  return { kind: 'literal', literal: literal(word) };
}

function aggregate(words: Words): Aggregate | undefined {
  if (words.skip('count', 'different')) return 'different';
  const found = AGGREGATES.find((one) => one === words.peek() && words.peek(2) === 'of');
  if (found !== undefined) words.take();
  return found;
}

function rows(words: Words): Rows {
  return isEvent(words) ? oneEvent(words) : readSelection(words, oneEvent);
}

function isKind(words: Words): boolean {
  return KIND_WORDS.includes(words.peek()) && words.peek(1) !== 'of';
}

function isEvent(words: Words): boolean {
  const first = words.peek();
  const isNamed = first === 'violation' || (first === 'cause' && words.peek(1) === 'of');
  return isNamed || first === 'first' || first === 'last' || PLACE.test(first);
}

function oneEvent(words: Words): OneEvent {
  if (words.skip('cause', 'of')) return { kind: 'cause', of: oneEvent(words) };
  if (words.skip('violation', 'of')) return { kind: 'violation', claim: name(words, 'a claim') };
  if (words.skip('violation')) return { kind: 'violation', claim: undefined };
  const which = words.take();
  const place = which === 'last' ? -1 : which === 'first' ? 1 : Number(PLACE.exec(which)?.[1] ?? 0);
  if (place === 0)
    misunderstand(unknownWord(which, 'no event', ['first …', 'last …', '2nd …', 'cause of …', 'violation of …']));
  return { kind: 'nth', place, events: readSelection(words, oneEvent) };
}
