/** A selection of events in a query, with its bounds: `step commit on S1 after 2s index>=3`. */

import { COMPARISONS, isComparison } from '../../core/language/expression.ts';
import { misunderstand, type Words } from '../../core/language/words.ts';
import { readDuration } from '../../core/scenario/units.ts';
import type { TrueTime } from '../../core/sim/scenario.ts';
import { readSelection } from '../../core/sim/selection/read-selection.ts';
import type { FieldTest } from '../../core/sim/selection/selection.ts';
import type { Bound, Events, OneEvent, Operand } from './query.ts';
import { literal, unquoted } from './query-words.ts';

const TEST = /^([A-Za-z][\w.-]*)(!=|<=|>=|=|<|>)(.+)$/s;
/** What goes on after a selection. */
const ENDS = new Set(['', ')', 'and', 'or', 'happened', 'concurrent', ...COMPARISONS, '+', '-', '*', '/', ',']);

export function readEvents(words: Words, oneEvent: (words: Words) => OneEvent): Events {
  const bounds: Bound[] = [];
  const selection = readSelection<Operand>(words, {
    isName: () => !ENDS.has(words.peek()),
    name: () => literal(words.take()).text,
    processes: () => processes(words).map(literal),
    test: () => fieldTest(words),
    phrase() {
      const bound = readBound(words, oneEvent);
      if (bound !== undefined) bounds.push(bound);
      return bound !== undefined;
    },
  });
  return { kind: 'selection', selection, bounds };
}

function readBound(words: Words, oneEvent: (words: Words) => OneEvent): Bound | undefined {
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
