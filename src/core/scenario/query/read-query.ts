/** From the words of a query to its meaning; what cannot be understood is said in a sentence. */

import { closest, quote, unknownWord } from '../../base/sentences.ts';
import { isComparison } from '../../language/expression.ts';
import { Parser } from '../../language/parser.ts';
import { operation } from '../../language/types.ts';
import { misunderstand } from '../../language/words.ts';
import { respelled } from '../../sim/selection/read-names.ts';
import {
  AGGREGATES,
  type Aggregate,
  type NamedMeasure,
  type Phrase,
  type Quantity,
  type Query,
  type Rows,
} from './query.ts';
import type { QueryNames } from './query-names.ts';
import { type QueryReader, type Read, readWhole } from './query-reader.ts';
import { literal, numberIn } from './query-words.ts';
import { fieldValue, isEvent, isKind, oneEvent, readEvents } from './read-events.ts';

/** The measure of a plot that is true if any claim is broken. */
export const BROKEN = 'broken';

export function readCondition(text: string, names?: QueryNames): Read<Query> {
  const condition = (words: QueryReader) => {
    const query = new QueryParser(words).expression();
    if (query.type === 'condition') return query;
    return misunderstand(`a comparison, such as = or >, is missing${words.found()}`);
  };
  return readWhole(text, condition, names);
}

export function readValue(text: string, names?: QueryNames): Read<Query> {
  return readWhole(text, (words) => new QueryParser(words).sum(), names);
}

/** A condition or a value. */
export function readQuery(text: string, names?: QueryNames): Read<Query> {
  return readWhole(text, (words) => new QueryParser(words).expression(), names);
}

class QueryParser extends Parser<Phrase | Quantity> {
  private readonly reader: QueryReader;
  /** The field that the next value is compared with, as in `process of … = S1`. */
  private compared: string | undefined;

  constructor(reader: QueryReader) {
    super(reader, { phrase: () => this.phrase(), operand: () => this.operand() });
    this.reader = reader;
  }

  private phrase(): Query | undefined {
    const { reader } = this;
    if (reader.skip('no')) return operation('not', [this.comparison()]);
    // Beside an operator, `broken` is a field's value.
    const standsAlone = ![reader.peek(1), reader.peek(-1) === '(' ? reader.peek(-2) : ''].some((one) =>
      /^(?:of|!?=|[-+*/])$/.test(one),
    );
    if (reader.names?.measures && standsAlone && reader.skip(BROKEN))
      return operation('not', [{ kind: 'term', term: { kind: 'claims' }, type: 'condition' }]);
    const term = measureAhead(reader, 2) ? undefined : aboutRun(reader);
    if (term?.kind === 'some' && isComparison(reader.peek()))
      misunderstand(
        'to compare the number of events, write "count" before them; a test of a field has no blanks: term>2',
      );
    return term && { kind: 'term', term, type: 'condition' };
  }

  private operand(): Query {
    const { reader, compared } = this;
    this.compared = undefined;
    if (reader.skip('difference', 'between')) {
      const left = this.sum();
      reader.expect('and', 'between the two values of the difference');
      return operation('abs', [operation('-', [left, this.sum()])]);
    }
    const term = quantity(reader) ?? measure(reader, compared !== undefined);
    if (term?.kind === 'field' && isEquality(reader.peek())) this.compared = term.field;
    if (term !== undefined) return { kind: 'term', term, type: 'any' };
    const { text, number, unit } = literal(reader.take());
    if (number !== undefined) return { kind: 'constant', value: number, unit, type: 'any' };
    const percent = reader.names?.measures && text.endsWith('%') ? numberIn(text.slice(0, -1)) : undefined;
    if (percent !== undefined) return { kind: 'constant', value: percent / 100, unit: 'share', type: 'any' };
    const isBeforeField = isEquality(reader.peek()) && [2, 3].some((ahead) => reader.peek(ahead) === 'of');
    const isAfterBracket = isEquality(reader.peek(-2)) && reader.peek(-3) === ')';
    const isCompared = compared !== undefined || isBeforeField || isAfterBracket;
    if (!isCompared) reader.checked(text, refuseAsMeasure);
    return {
      kind: 'term',
      term: { kind: 'text', text: fieldValue(compared ?? '', text, reader) },
      type: 'any',
    };
  }
}

function isEquality(word: string): boolean {
  return word === '=' || word === '!=';
}

/** Where the word may be a field's value, only a measure's own spelling counts. */
function measure(words: QueryReader, mayBeValue: boolean): Quantity | undefined {
  for (const length of [3, 2, 1]) {
    const found = measureAhead(words, length);
    if (found === undefined || (mayBeValue && found.id !== words.peek())) continue;
    for (let taken = 0; taken < length; taken += 1) words.take();
    return { kind: 'measure', id: found.id, name: found.name, unit: found.unit };
  }
  return undefined;
}

/** The measure that the next `length` words name, as `new leader` does. */
function measureAhead(words: QueryReader, length: number): NamedMeasure | undefined {
  const { measures = [] } = words.names ?? {};
  const parts = Array.from({ length }, (_, ahead) => words.peek(ahead).replaceAll('"', ''));
  const id =
    parts.every((part) => /^\w/.test(part)) &&
    respelled(
      parts.join(' '),
      measures.map((one) => one.id),
    );
  return measures.find((one) => one.id === id);
}

/** In a plot, a word that stands alone can only be a measure. */
function refuseAsMeasure(word: string, names: QueryNames): string {
  const { measures } = names;
  if (measures === undefined) return word;
  if (/^[.\d]/.test(word))
    misunderstand(`${quote(word)} is not a number, a time or a percentage, such as 1500, 0.5, 200ms or 50%`);
  const known = [BROKEN, ...measures.flatMap(({ id, value }) => (value === undefined ? [] : id))];
  const keyword =
    closest(word, known) || known.some((id) => id.includes(word))
      ? undefined
      : closest(word, [...AGGREGATES, 'claim', 'situation']);
  if (keyword === word) misunderstand(`it is written: ${word} FIELD of EVENTS`);
  return misunderstand(
    unknownWord(word, 'not a measure of this run', known) + (keyword ? `; did you mean "${keyword}"?` : ''),
  );
}

function aboutRun(words: QueryReader): Phrase | undefined {
  if (words.skip('all', 'claims', 'hold')) return { kind: 'claims' };
  if (words.skip('claim')) return claim(words);
  if (words.skip('situation')) return { kind: 'situation', situation: words.id('situation') };
  const rule = words.peek(1);
  if (words.skip('rule', 'changed')) return { kind: 'changed', rule: undefined };
  if (words.skip('rule', rule, 'changed')) return { kind: 'changed', rule: words.checkedId(rule, 'rule') };
  if (words.skip('rule', 'left', 'out')) return { kind: 'flaw', flaw: undefined };
  if (words.peek() === 'rule' && words.peek(2) === 'left') {
    const [, flaw] = [words.take(), words.take()];
    if (!words.skip('left', 'out')) misunderstand(`it is written: rule ${flaw} left out`);
    return { kind: 'flaw', flaw: words.checkedId(flaw, 'flaw') };
  }
  return aboutEvents(words);
}

function claim(words: QueryReader): Phrase {
  const claim = words.id('claim');
  if (words.skip('broken')) return { kind: 'claim', claim, broken: true };
  if (words.skip('holds')) return { kind: 'claim', claim, broken: false };
  if (words.skip('upheld')) return { kind: 'upheld', claim };
  return misunderstand(`claim ${claim} is followed by "holds", "upheld" or "broken"`);
}

/** Events that exist, or an order of two events. */
function aboutEvents(words: QueryReader): Phrase | undefined {
  if (isKind(words)) return { kind: 'some', events: readEvents(words) };
  if (isEvent(words)) {
    const one = oneEvent(words);
    if (words.skip('happened', 'before')) return { kind: 'order', one, order: 'before', other: oneEvent(words) };
    if (words.skip('concurrent', 'with')) return { kind: 'order', one, order: 'concurrent', other: oneEvent(words) };
    if (words.names?.measures) misunderstand('an event is not a number: for its time, write "at of" before it');
    return misunderstand('two events are compared by "happened before" or "concurrent with"');
  }
  return undefined;
}

function quantity(words: QueryReader): Quantity | undefined {
  if (words.skip('longest', 'gap', 'between')) return { kind: 'gap', events: readEvents(words) };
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

function aggregate(words: QueryReader): Aggregate | undefined {
  if (words.skip('count', 'different')) return 'different';
  const found = AGGREGATES.find((one) => one === words.peek() && words.peek(2) === 'of');
  if (found !== undefined) words.take();
  return found;
}

function rows(words: QueryReader): Rows {
  const isEnclosed = words.skip('(');
  const read = isEvent(words) ? oneEvent(words) : readEvents(words);
  if (isEnclosed) words.expect(')', 'after what is in brackets');
  return read;
}
