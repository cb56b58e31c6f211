/** Gives a query's fields, values and units the check of goals. */

import { own } from '../../base/own.ts';
import type { Pieces } from '../../base/pieces.ts';
import { listed, quote } from '../../base/sentences.ts';
import { partsWithin, type Type } from '../../language/expression.ts';
import { misunderstand, understood } from '../../language/words.ts';
import type { Micros } from '../../model/scenario.ts';
import type { Simulation } from '../../sim/engine/handle.ts';
import {
  applied,
  checkPlaces,
  type Evidence,
  type Typed,
  typedConstant,
  typedExpression,
  typedField,
} from '../../sim/goal/check-types.ts';
import { eventText } from '../../sim/selection/selection.ts';
import { isRecord } from '../json/json-values.ts';
import { printDuration } from '../units.ts';
import { checkBySamples } from '../validate/check-values.ts';
import { fieldsIn, type RunSample, sampleRuns } from '../validate/field-samples.ts';
import { partAt, TIME_FIELDS } from './event-fields.ts';
import type { Bound, Events, OneEvent } from './event-query.ts';
import { numberOf, tested, textOf } from './find-events.ts';
import { type Aggregate, eventsOfTerm, type Phrase, type Quantity, type Query, type Rows, termsOf } from './query.ts';
import { queryNames } from './query-names.ts';
import type { Mistake } from './query-reader.ts';
import { generalSample, sampleOfEvents } from './query-samples.ts';

export interface QueryCheck {
  readonly warning: string | undefined;
  /** Of the result. Unknown after a warning. */
  readonly type?: Type | undefined;
}

interface RunEvidence extends Evidence {
  readonly duration: Micros;
  /** Whether these events say something of that name themselves. */
  hasOwn(owner: string, field: string): boolean;
}

/** `mistakes` are those of its reading. The gallery's runs are sampled only if `run` leaves a doubt. */
export function* checkQuery(
  query: Query,
  mistakes: readonly Mistake[] | undefined,
  run: Simulation,
): Pieces<QueryCheck> {
  if (mistakes?.[0]) return { warning: mistakes[0].message };
  const { scenario, protocol } = run;
  const names = queryNames(run);
  const ofRun = termsOf(query).flatMap(eventsOfTerm).length > 0 ? [yield* sampleOfEvents(run)] : [];
  let type: Type | undefined;
  const checkWith = (more: readonly RunSample[]) => {
    const seen = [...ofRun, ...more];
    const hasOwn = (owner: string, field: string) =>
      seen.some((one) => fieldsIn(one, [owner]).some((fields) => fields.has(field)));
    const problemBy = (given: Evidence) => {
      const evidence = { ...given, hasOwn, duration: scenario.duration };
      const typed = understood(() => typedExpression(query, (term) => typedTerm(term, evidence), evidence));
      type = typed.ok ? typed.value.type : undefined;
      return typed.ok ? undefined : typed.error;
    };
    return checkBySamples(problemBy, { names, protocol, samples: [...seen, generalSample(seen, names.words)] });
  };
  const isEnough = (more: readonly RunSample[]) => {
    const { warning, isAllSeen } = checkWith(more);
    return ofRun.length === 0 || (warning === undefined && isAllSeen);
  };
  const { warning } = checkWith(isEnough([]) ? [] : yield* sampleRuns(scenario, protocol, isEnough));
  const hasListFunction = partsWithin(query).some(({ kind }) => kind === 'length' || kind === 'sum');
  return hasListFunction
    ? { warning: 'write "FIELD.length of …" or "sum FIELD of …", without brackets' }
    : { warning, type };
}

/** As a query, so that it can be checked. */
export function queryOfEvent(event: OneEvent): Query {
  return { kind: 'term', term: { kind: 'count', events: event }, type: 'any' };
}

function typedTerm(term: Phrase | Quantity, evidence: RunEvidence): Typed {
  for (const events of eventsOfTerm(term)) if (events.kind === 'selection') checkEvents(events, evidence);
  switch (term.kind) {
    case 'measure':
      return { type: term.unit === 'time' ? 'time' : 'number', text: term.id, isShare: term.unit === 'share' };
    case 'text':
      return typedConstant(term.text);
    case 'count':
      return { type: 'number', text: 'a count' };
    case 'gap':
      return { type: 'time', text: 'a gap' };
    case 'field': {
      const field = typedEventField(term.event, term.field, evidence);
      // A list is compared as its text.
      return field.type === 'list' ? { type: 'any', text: field.text } : field;
    }
    case 'aggregate':
      return typedAggregate(term.by, typedEventField(term.events, term.field, evidence), evidence);
    default:
      return { type: 'condition', text: term.kind };
  }
}

function typedAggregate(by: Aggregate, { field, ...typed }: Typed, evidence: Evidence): Typed {
  if (by === 'count' || by === 'different') return { type: 'number', text: 'a count' };
  const values = field ? evidence.examplesOf(field).flatMap((value) => partAt(value, field.path.slice(1)) ?? []) : [];
  if (isRecord(values[0]))
    misunderstand(`${typed.text} has parts${listed(Object.keys(values[0]))}; name one after a dot`);
  if (values.length > 0 && values.every((value) => numberOf(value) === undefined))
    misunderstand(`"${by}" needs numbers, but ${typed.text} holds values such as ${quote(textOf(values[0] ?? ''))}`);
  return typed.type === 'time' ? typed : { ...typed, type: 'number' };
}

function typedEventField(rows: Rows, name: string, evidence: Evidence): Typed {
  const events = 'events' in rows ? rows.events : rows;
  const owner = events.kind === 'selection' ? eventText(events.selection.kind, events.selection.name) : 'event';
  const typed = typedField('', { owners: [owner], path: name.split('.') }, evidence, partAt);
  return TIME_FIELDS.includes(name) && typed.mayBeTime ? { type: 'time', text: `"${name}"` } : typed;
}

function checkEvents(events: Events, evidence: RunEvidence): void {
  const { kind, name, places, tests } = events.selection;
  const owner = eventText(kind, name);
  checkPlaces(events.selection);
  for (const bound of events.bounds) checkBound(bound, evidence.duration);
  if (!events.byRealSender && places.some(({ place }) => place === 'from') && evidence.hasOwn(owner, 'sender'))
    misunderstand(`"${owner}" has a field "sender" of its own, which "from" reads; select by "on" or by link=…`);
  for (const { path, by, value } of tests) {
    const [head = ''] = path;
    if (own(evidence.names.events, owner)?.includes(head) && !evidence.hasOwn(owner, head))
      misunderstand(`${head}${by}… tests a field; to compare a number, put blanks around "${by}"`);
    const field = typedEventField(events, path.join('.'), evidence);
    if ('field' in value) applied(by, [field, typedEventField(events, value.field, evidence)], evidence);
    // A list is compared as its text.
    else if ('text' in value && (field.type !== 'list' || value.number !== undefined)) {
      // In a test of a field, `none` also finds the word.
      const isWord = value.text === 'none' && field.field && evidence.examplesOf?.(field.field).includes('none');
      const constant = value.number ?? (isWord ? 'none' : tested(value.text)) ?? null;
      applied(by, [field, typedConstant(constant, value.unit)], evidence);
    }
  }
}

function checkBound(bound: Bound, duration: Micros): void {
  if (bound.kind === 'in' && bound.first > bound.last) misunderstand('the time after "in" ends before it begins');
  const from = bound.kind === 'in' ? bound.first : bound.kind === 'after' && bound.what;
  if (typeof from === 'number' && from > duration)
    misunderstand(`the run ends at ${printDuration(duration)}, so nothing happens after ${printDuration(from)}`);
}
