/** Reads what a plot is to measure: a measure's name, or a query, which may use such names. */

import * as strings from '#strings/plot.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { fail, ok, type Result } from '../../core/base/result.ts';
import { quote } from '../../core/base/sentences.ts';
import { isComparison, partsWithin } from '../../core/language/expression.ts';
import { resultOf } from '../../core/scenario/query/ask.ts';
import { checkQuery } from '../../core/scenario/query/check-query.ts';
import { TIME_FIELDS } from '../../core/scenario/query/event-fields.ts';
import type { OneEvent } from '../../core/scenario/query/event-query.ts';
import { numberOf, textOf } from '../../core/scenario/query/find-events.ts';
import type { Phrase, Quantity, Query } from '../../core/scenario/query/query.ts';
import { eventsOfTerm, type NamedMeasure, termsOf } from '../../core/scenario/query/query.ts';
import { queryNames } from '../../core/scenario/query/query-names.ts';
import { BROKEN, readQuery } from '../../core/scenario/query/read-query.ts';
import { plain } from '../../core/scenario/repair/repair-value.ts';
import { printWord } from '../../core/scenario/text/words.ts';
import type { Simulation } from '../../core/sim/engine/handle.ts';
import type { MeasureUnit } from '../../core/sim/protocol/work.ts';
import { tellQuery } from '../paraphrase/tell-query.ts';
import { explainRefusal } from './explain-refusal.ts';
import { DAMAGED, type Reading, SOURCES } from './readings.ts';
import type { Subject } from './settings.ts';

/** Plain data, so that it can be sent to a worker. */
export interface Metric {
  readonly text: string;
  readonly name: string;
  readonly unit: MeasureUnit | 'condition';
  readonly query: Query;
  /** Why its numbers may not be what was asked for. It takes the place of the plot's sentence. */
  readonly warning: string | undefined;
  /** For each measure in the query, its index in `SOURCES`. */
  readonly sources: Readonly<Record<string, number>>;
  readonly needsClaims: boolean;
  /** Once it has a value, the rest of the run cannot change it. Only a situation may still become true. */
  readonly settles: boolean;
}

export interface KnownReading extends Reading {
  readonly source: number;
}

export function readingsOf(run: Simulation): readonly KnownReading[] {
  return SOURCES.flatMap(({ read }, source) => read(run).map((reading) => ({ ...reading, source })));
}

/** The queries that have words of their own, by their text. */
export function namedQueries({ protocol }: Subject): ReadonlyMap<string, string> {
  return new Map([
    [BROKEN, strings.anyBroken],
    [DAMAGED, strings.anyDamage],
    ...protocol.monitors.map(
      ({ id, claim }) => [`claim ${printWord(id)} broken`, strings.claimBroken(claim.replace(/\.$/, ''))] as const,
    ),
    ...protocol.situations.map(({ id, title }) => [`situation ${printWord(id)}`, title] as const),
    ...protocol.messages.map(({ type }) => [`count send ${type}`, strings.messagesOfType(type)] as const),
  ]);
}

/** `run` has ended. It shows which measures there are. */
export function* readMetric(typed: string, run: Simulation): Pieces<Result<Metric, string>> {
  const text = plain(typed);
  const readings = readingsOf(run);
  const names = { ...queryNames(run), measures: readings };
  const read = readQuery(text, names);
  if (!read.ok) return fail(yield* explainRefusal(read.error, text, run, names));
  const { value: query, mistakes } = read;
  const terms = termsOf(query);
  const refused = mistakes?.find(({ word }) => terms.some((term) => mainName(term, query, run) === word));
  if (refused) return fail(yield* explainRefusal(refused.message, text, run, names));
  const { warning, type } = yield* checkQuery(query, mistakes, run);
  if (warning && lacksUnit(query)) return fail(warning);
  const readingOf = (part: Query) => readings.find(({ id }) => id === measureIn(part)?.id);
  const used = partsWithin(query).flatMap((part) => readingOf(part) ?? []);
  const sample = used.length === 0 ? resultOf(run, query) : undefined;
  const isCondition = query.type === 'condition' || type === 'condition' || typeof sample === 'boolean';
  if (!isCondition && sample !== undefined && numberOf(sample) === undefined)
    return fail(
      `${quote(text)} gives ${quote(textOf(sample))}, which is not a number: compare it with = to count runs`,
    );
  const settles = (part: Query): boolean => {
    const reading = readingOf(part);
    return reading ? SOURCES[reading.source]?.settles === true : isSettling(part, settles);
  };
  const isThreshold =
    /^[<>]/.test(query.kind) &&
    'parts' in query &&
    query.parts.every((part) => part.kind === 'constant' || (readingOf(part) && settles(part)));
  const unit = unitOf(query);
  const words = measureIn(query)?.name ?? tellQuery(query).replace(/^\(*./, (letter) => letter.toUpperCase());
  return ok({
    text,
    query,
    warning: warning && (yield* explainRefusal(warning, text, run, names)),
    name: warning ? text : (namedQueries(run).get(text) ?? words),
    unit: isCondition ? 'condition' : unit === 'time' && type === 'number' ? 'count' : unit,
    sources: Object.fromEntries(used.map(({ id, source }) => [id, source])),
    needsClaims: terms.some(isAboutClaims) || used.some(({ needsClaims }) => needsClaims),
    settles: (query.kind === 'term' && query.term.kind === 'situation') || isThreshold || settles(query),
  });
}

export function measureIn(part: Query | undefined): NamedMeasure | undefined {
  return part?.kind === 'term' && part.term.kind === 'measure' ? part.term : undefined;
}

/** The name that must be right, or the measure is refused. Other wrong names only warn, since stored plots may have them. */
function mainName(term: Phrase | Quantity, whole: Query, { scenario }: Subject): string | undefined {
  if ('claim' in term) return term.claim;
  if (term.kind === 'situation') return term.situation;
  if (term.kind === 'text') return partsWithin(whole).some(comparesField) ? undefined : term.text;
  const rows = 'events' in term ? term.events : 'event' in term ? term.event : undefined;
  const events = rows && 'events' in rows ? rows.events : rows;
  if (events?.kind !== 'selection' || scenario.code || scenario.network.transport !== 'datagram') return undefined;
  const { kind, name } = events.selection;
  return kind === 'step' || kind === 'send' || kind === 'receive' ? name : undefined;
}

function comparesField(part: Query): boolean {
  return (
    (part.kind === '=' || part.kind === '!=') &&
    part.parts.some((one) => one.kind === 'term' && one.term.kind === 'field')
  );
}

/** Whether a time is compared with a bare number, as in `new-leader > 500`. Only this form is refused. */
function lacksUnit(query: Query): boolean {
  const [left, right] = 'parts' in query && isComparison(query.kind) ? query.parts : [];
  return measureIn(left)?.unit === 'time' && right?.kind === 'constant' && !right.unit && Number(right.value) > 0;
}

function isAboutClaims(term: Phrase | Quantity): boolean {
  return [term, ...eventsOfTerm(term)].some(
    (one) => 'claim' in one || one.kind === 'claims' || one.kind === 'situation',
  );
}

function unitOf(query: Query): MeasureUnit {
  if (query.kind === 'constant') return 'count';
  if (query.kind === 'term') {
    const { term } = query;
    if (term.kind === 'measure') return term.unit;
    const isCounted = term.kind === 'aggregate' && (term.by === 'count' || term.by === 'different');
    return term.kind === 'gap' || ('field' in term && TIME_FIELDS.includes(term.field) && !isCounted)
      ? 'time'
      : 'count';
  }
  const units = query.parts.map(unitOf);
  if (query.type === 'condition') return 'count';
  return units.find((unit) => unit !== 'count') ?? 'count';
}

/** Sums and differences of the times of events that are counted from the start. */
function isSettling(query: Query, settles: (part: Query) => boolean): boolean {
  if (query.kind === 'constant') return true;
  if (query.kind !== 'term') return ['+', '-', 'abs'].includes(query.kind) && query.parts.every(settles);
  return query.term.kind === 'field' && query.term.field === 'at' && isFixed(query.term.event);
}

/** An operation's fields change when it is answered. */
function isFixed(event: OneEvent): boolean {
  if (event.kind !== 'nth' || event.place < 0 || (event.events.selection.kind ?? 'invoke') === 'invoke') return false;
  return event.events.bounds.every(
    (bound) => bound.kind === 'in' || typeof bound.what === 'number' || isFixed(bound.what),
  );
}
