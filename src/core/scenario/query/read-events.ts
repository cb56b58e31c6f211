/** Reads one event of a query, or a selection with its bounds: `step commit on S1 after 2s index>=3`. */

import { quote, unknownWord } from '../../base/sentences.ts';
import { COMPARISONS, isComparison } from '../../language/expression.ts';
import { misunderstand } from '../../language/words.ts';
import type { ProcessId, TrueTime } from '../../model/scenario.ts';
import { readEventName, readProcess, readRoleName, respelled, roleAtPlace } from '../../sim/selection/read-names.ts';
import { KIND_WORDS, readSelection } from '../../sim/selection/read-selection.ts';
import type { FieldTest } from '../../sim/selection/selection.ts';
import { ordinalIn } from '../../sim/selection/selection.ts';
import { roleWord } from '../../sim/staging/roles.ts';
import { readDuration } from '../units.ts';
import type { Bound, Events, OneEvent, Operand } from './event-query.ts';
import type { QueryNames } from './query-names.ts';
import { type QueryReader, type Read, readWhole } from './query-reader.ts';
import { literal, TEST, unquoted } from './query-words.ts';

const PLACE = /^(\d{1,4})(?:st|nd|rd|th)$/;
/** What goes on after a selection. */
const ENDS = new Set(['', ')', 'and', 'or', 'happened', 'concurrent', ...COMPARISONS, '+', '-', '*', '/', ',']);

export function readEvent(text: string, names?: QueryNames): Read<OneEvent> {
  return readWhole(text, oneEvent, names);
}

export function isEvent(words: QueryReader): boolean {
  const first = words.peek();
  const isNamed = first === 'violation' || (first === 'cause' && words.peek(1) === 'of');
  const isNear = first === 'near' && /^\d/.test(words.peek(1));
  const isCounted = PLACE.test(first) || (ordinalIn(first) !== undefined && isKind(words, 1));
  return isNamed || isNear || isCounted || first === 'first' || first === 'last';
}

export function isKind(words: QueryReader, ahead = 0): boolean {
  return KIND_WORDS.some((one) => one === words.peek(ahead)) && words.peek(ahead + 1) !== 'of';
}

export function oneEvent(words: QueryReader): OneEvent {
  if (words.skip('cause', 'of')) return { kind: 'cause', of: oneEvent(words) };
  if (words.skip('violation', 'of')) return { kind: 'violation', claim: words.id('claim') };
  if (words.skip('violation')) return { kind: 'violation', claim: undefined };
  if (words.skip('near')) return { kind: 'near', at: time(words.take()), events: readEvents(words) };
  if (isKind(words)) misunderstand(`which ${words.peek()}? Write first, last or 2nd before ${quote(words.peek())}`);
  const which = words.take();
  const place = which === 'last' ? -1 : Number(PLACE.exec(which)?.[1] ?? ordinalIn(which) ?? 0);
  if (place !== 0) return { kind: 'nth', place, events: readEvents(words) };
  if (/^\d/.test(which) && ['after', 'before'].includes(words.peek()))
    misunderstand('a time cannot count from an event: name the event that happens then');
  if (readDuration(which.replace('@', '')).ok)
    misunderstand(`${which} is a time, not an event: write "near ${which.replace('@', '')} event"`);
  return misunderstand(
    unknownWord(which, 'not how an event begins', ['first', 'last', '2nd', 'near', 'cause of', 'violation']),
  );
}

export function readEvents(words: QueryReader): Events {
  const bounds: Bound[] = [];
  const selection = readSelection<Operand>(words, {
    isName: () => !ENDS.has(words.peek()),
    name: (kind) =>
      words.checked(literal(words.take()).text, (word, names) =>
        names.words.code.includes(word) ? word : readEventName(word, kind, names),
      ),
    processes: () => processes(words).map((word) => processOrRole(word, words)),
    test: (mayBeName) => fieldTest(words, mayBeName),
    phrase() {
      const bound = readBound(words);
      if (bound !== undefined) bounds.push(bound);
      return bound !== undefined;
    },
  });
  const byRealSender = words.names && !words.names.isExact && selection.places.some(({ place }) => place === 'from');
  return { kind: 'selection', selection, bounds, ...(byRealSender && { byRealSender }) };
}

function readBound(words: QueryReader): Bound | undefined {
  if (words.skip('in')) return stretch(words.take());
  const kind = (['after', 'before'] as const).find((one) => words.skip(one));
  const isTime = /^\d/.test(words.peek()) && !/^\d+(?:st|nd|rd|th)$/.test(words.peek());
  return kind && { kind, what: isTime ? time(words.take()) : oneEvent(words) };
}

/** In `count send Vote > 3`, `Vote` is a name. So a test may have blanks only after the name. */
function fieldTest(words: QueryReader, mayBeName: boolean): FieldTest<Operand> | undefined {
  const hasBlanks = !mayBeName && /^[A-Za-z][\w.]*$/.test(words.peek()) && isComparison(words.peek(1));
  const parts = (hasBlanks ? [0, 1, 2] : [0]).map((ahead) => words.peek(ahead));
  const [, field = '', by = '', other = ''] = TEST.exec(parts.join('')) ?? [];
  if (!isComparison(by)) return undefined;
  words.skip(...parts);
  if (/^[=<>]/.test(other)) words.checked(other, () => misunderstand(`${quote(by + other[0])} is not a comparison`));
  const path = field.split('.');
  if (/^\.[A-Za-z]/.test(other)) return { path, by, value: { field: other.slice(1) } };
  const value = literal(other);
  return { path, by, value: { ...value, text: fieldValue(field, value.text, words) } };
}

/** A role or a process in its known spelling, where the field holds one. */
export function fieldValue(field: string, word: string, words: QueryReader): string {
  if (field === 'role') return words.checked(word, readRoleName);
  if (!['process', 'sender', 'receiver'].includes(field)) return word;
  return words.checked(word, (_, names) => respelled(word, names.words.processes) ?? word);
}

function processes(words: QueryReader): readonly string[] {
  const ids = unquoted(words.take());
  return /^[A-Za-z][\w -]*(?:,[A-Za-z][\w -]*)*$/.test(ids)
    ? ids.split(',')
    : misunderstand('a process, such as S1, is missing');
}

function processOrRole(word: string, words: QueryReader): Operand {
  const role = words.names && roleAtPlace(roleWord(word), words.names);
  if (role && !words.names?.isExact) return { role };
  return literal(words.checked(word, readShownProcess));
}

/** By its id, or as the page shows it. */
export function readShownProcess(word: string, names: QueryNames): ProcessId {
  const shown = names.shown.get(respelled(word, [...names.shown.keys()]) ?? '');
  return respelled(word, names.words.processes) ?? shown ?? readProcess(word, names);
}

function time(word: string): TrueTime {
  const read = readDuration(word);
  return read.ok ? read.value : misunderstand(read.error);
}

function stretch(word: string): Bound {
  const [first = '', last, ...rest] = word.split('..');
  if (last === undefined || rest.length > 0) return misunderstand('"in" is followed by two times: in 2s..3.5s');
  const unit = /\d$/.test(first) ? last.replace(/^[\d.]+/, '') : '';
  return { kind: 'in', first: time(first + unit), last: time(last) };
}
