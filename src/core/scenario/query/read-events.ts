/** Reads one event of a query, or a selection with its bounds: `step commit on S1 after 2s index>=3`. */

import type { Result } from '../../base/result.ts';
import { unknownWord } from '../../base/sentences.ts';
import { COMPARISONS, isComparison } from '../../language/expression.ts';
import { misunderstand, type Words } from '../../language/words.ts';
import type { TrueTime } from '../../sim/scenario.ts';
import { readSelection } from '../../sim/selection/read-selection.ts';
import type { FieldTest } from '../../sim/selection/selection.ts';
import { readDuration } from '../units.ts';
import type { Bound, Events, OneEvent, Operand } from './event-query.ts';
import { literal, readName, readWhole, unquoted } from './query-words.ts';

const PLACE = /^(\d{1,4})(?:st|nd|rd|th)$/;
const TEST = /^([A-Za-z][\w.-]*)(!=|<=|>=|=|<|>)(.+)$/s;
/** What goes on after a selection. */
const ENDS = new Set(['', ')', 'and', 'or', 'happened', 'concurrent', ...COMPARISONS, '+', '-', '*', '/', ',']);

export function readEvent(text: string): Result<OneEvent, string> {
  return readWhole(text, oneEvent);
}

export function isEvent(words: Words): boolean {
  const first = words.peek();
  const isNamed = first === 'violation' || (first === 'cause' && words.peek(1) === 'of');
  const isNear = first === 'near' && /^\d/.test(words.peek(1));
  return isNamed || isNear || first === 'first' || first === 'last' || PLACE.test(first);
}

export function oneEvent(words: Words): OneEvent {
  if (words.skip('cause', 'of')) return { kind: 'cause', of: oneEvent(words) };
  if (words.skip('violation', 'of')) return { kind: 'violation', claim: readName(words, 'a claim') };
  if (words.skip('violation')) return { kind: 'violation', claim: undefined };
  if (words.skip('near')) return { kind: 'near', at: time(words.take()), events: readEvents(words) };
  const which = words.take();
  const place = which === 'last' ? -1 : which === 'first' ? 1 : Number(PLACE.exec(which)?.[1] ?? 0);
  if (place === 0)
    misunderstand(unknownWord(which, 'no event', ['first …', 'last …', '2nd …', 'cause of …', 'violation of …']));
  return { kind: 'nth', place, events: readEvents(words) };
}

export function readEvents(words: Words): Events {
  const bounds: Bound[] = [];
  const selection = readSelection<Operand>(words, {
    isName: () => !ENDS.has(words.peek()),
    name: () => literal(words.take()).text,
    processes: () => processes(words).map(literal),
    test: () => fieldTest(words),
    phrase() {
      const bound = readBound(words);
      if (bound !== undefined) bounds.push(bound);
      return bound !== undefined;
    },
  });
  return { kind: 'selection', selection, bounds };
}

function readBound(words: Words): Bound | undefined {
  if (words.skip('in')) return stretch(words.take());
  const kind = (['after', 'before'] as const).find((one) => words.skip(one));
  const isTime = /^\d/.test(words.peek()) && !/^\d+(?:st|nd|rd|th)$/.test(words.peek());
  return kind && { kind, what: isTime ? time(words.take()) : oneEvent(words) };
}

function fieldTest(words: Words): FieldTest<Operand> | undefined {
  const [, field = '', by = '', other = ''] = TEST.exec(words.peek()) ?? [];
  if (!isComparison(by)) return undefined;
  words.take();
  return { path: field.split('.'), by, value: /^\.[A-Za-z]/.test(other) ? { field: other.slice(1) } : literal(other) };
}

function processes(words: Words): readonly string[] {
  const ids = unquoted(words.take());
  return /^[A-Za-z]\w*(?:,[A-Za-z]\w*)*$/.test(ids)
    ? ids.split(',')
    : misunderstand('a process, such as S1, is missing');
}

function time(word: string): TrueTime {
  const read = readDuration(word);
  return read.ok ? read.value : misunderstand(read.error);
}

function stretch(word: string): Bound {
  const [first = '', last, ...rest] = word.split('..');
  if (last === undefined || rest.length > 0) return misunderstand('"in" is followed by two times: in 2s..3.5s');
  return { kind: 'in', first: time(first), last: time(last) };
}
