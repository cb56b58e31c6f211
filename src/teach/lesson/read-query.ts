/** From the words of a query to its meaning; what cannot be understood is said in a sentence. */
import type { Result } from '../../core/base/result.ts';
import { unknownWord } from '../../core/base/sentences.ts';
import { Parser } from '../../core/language/parser.ts';
import { operation } from '../../core/language/types.ts';
import { misunderstand, understood, Words } from '../../core/language/words.ts';
import { KIND_WORDS } from '../../core/sim/selection/read-selection.ts';
import {
  AGGREGATES,
  type Aggregate,
  type OneEvent,
  type Phrase,
  type Quantity,
  type Query,
  type Rows,
} from './query.ts';
import { literal, splitQuery, unquoted } from './query-words.ts';
import { readEvents } from './read-events.ts';

const PLACE = /^(\d{1,4})(?:st|nd|rd|th)$/;

type QueryParser = Parser<Phrase | Quantity>;

export function readCondition(text: string): Result<Query, string> {
  return read(text, (parser) => {
    const query = parser.expression();
    return query.type === 'condition'
      ? query
      : misunderstand(`a comparison, such as = or >, is missing${parser.words.found()}`);
  });
}

export function readValue(text: string): Result<Query, string> {
  return read(text, (parser) => parser.sum());
}

export function readEvent(text: string): Result<OneEvent, string> {
  return read(text, ({ words }) => oneEvent(words));
}

function read<Meaning>(text: string, meaning: (parser: QueryParser) => Meaning): Result<Meaning, string> {
  return understood(() => {
    const words = new Words(splitQuery(text));
    if (words.peek() === '') misunderstand('there is no query here, such as: claim linearizable broken');
    const read = meaning(new Parser(words, { phrase, operand }));
    words.expectEnd();
    return read;
  });
}

function phrase(parser: QueryParser): Query | undefined {
  if (parser.words.skip('no')) return operation('not', [parser.comparison()]);
  const term = aboutRun(parser.words);
  return term && { kind: 'term', term, type: 'condition' };
}

function aboutRun(words: Words): Phrase | undefined {
  if (words.skip('all', 'claims', 'hold')) return { kind: 'claims' };
  if (words.skip('claim')) return claim(words);
  if (words.skip('situation')) return { kind: 'situation', situation: name(words, 'a situation') };
  const rule = words.peek(1);
  if (words.skip('rule', 'changed')) return { kind: 'changed', rule: undefined };
  if (words.skip('rule', rule, 'changed')) return { kind: 'changed', rule };
  if (words.skip('rule', 'left', 'out')) return { kind: 'flaw', flaw: undefined };
  if (words.peek() === 'rule' && words.peek(2) === 'left') {
    const [, flaw] = [words.take(), words.take()];
    if (!words.skip('left', 'out')) misunderstand(`it is written: rule ${flaw} left out`);
    return { kind: 'flaw', flaw };
  }
  return aboutEvents(words);
}

function claim(words: Words): Phrase {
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

/** Events that exist, or an order of two events. */
function aboutEvents(words: Words): Phrase | undefined {
  if (isKind(words)) return { kind: 'some', events: readEvents(words, oneEvent) };
  if (isEvent(words)) {
    const one = oneEvent(words);
    if (words.skip('happened', 'before')) return { kind: 'order', one, order: 'before', other: oneEvent(words) };
    if (words.skip('concurrent', 'with')) return { kind: 'order', one, order: 'concurrent', other: oneEvent(words) };
    return misunderstand('two events are compared by "happened before" or "concurrent with"');
  }
  return undefined;
}

function operand(parser: QueryParser): Query {
  const { words } = parser;
  if (words.skip('difference', 'between')) {
    const left = parser.sum();
    words.expect('and', 'between the two values of the difference');
    return operation('abs', [operation('-', [left, parser.sum()])]);
  }
  const term = quantity(words);
  if (term !== undefined) return { kind: 'term', term, type: 'any' };
  const { text, number } = literal(words.take());
  return number === undefined
    ? { kind: 'term', term: { kind: 'text', text }, type: 'any' }
    : { kind: 'constant', value: number, type: 'any' };
}

function quantity(words: Words): Quantity | undefined {
  if (words.skip('longest', 'gap', 'between')) return { kind: 'gap', events: readEvents(words, oneEvent) };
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
  return by && misunderstand(`it is written: ${by} FIELD of EVENTS`);
}

function aggregate(words: Words): Aggregate | undefined {
  if (words.skip('count', 'different')) return 'different';
  const found = AGGREGATES.find((one) => one === words.peek() && words.peek(2) === 'of');
  if (found !== undefined) words.take();
  return found;
}

function rows(words: Words): Rows {
  return isEvent(words) ? oneEvent(words) : readEvents(words, oneEvent);
}

function isKind(words: Words): boolean {
  return KIND_WORDS.some((one) => one === words.peek()) && words.peek(1) !== 'of';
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
  return { kind: 'nth', place, events: readEvents(words, oneEvent) };
}
