/** What a run answers to a query. A selection is one walk over the run's events. */

import { compile } from '../../core/language/compile.ts';
import type { Value } from '../../core/language/expression.ts';
import { isRecord } from '../../core/scenario/json-values.ts';
import { ballotIn, valueOfJson } from '../../core/sim/goal/values.ts';
import type { Json } from '../../core/sim/scenario.ts';
import { type EventReader, matcherOf } from '../../core/sim/selection/selection.ts';
import { compare } from '../../core/sim/trace/causality.ts';
import type { Trace } from '../../core/sim/trace/trace.ts';
import type { EventId } from '../../core/sim/trace/trace-event.ts';
import { fieldOf, isEmptyField, partOf } from './event-fields.ts';
import type { RunReading } from './lesson.ts';
import type { Aggregate, Bound, Events, OneEvent, Operand, Phrase, Quantity, Query, Rows } from './query.ts';
import { numberIn } from './query-words.ts';

export function holds(run: RunReading, query: Query): boolean {
  return resultOf(run, query) === true;
}

/** undefined: the run has no such event, or the event has no such field. */
export function resultOf(run: RunReading, query: Query): Json | undefined {
  if (query.kind === 'term') return answer(run, query.term);
  return compile(query, (term) => () => {
    const value = answer(run, term);
    return typeof value === 'boolean' && term.kind !== 'field' ? value : comparable(value);
  })(run);
}

function answer(run: RunReading, term: Phrase | Quantity): Json | undefined {
  switch (term.kind) {
    case 'claims':
      return run.verdicts.every((verdict) => verdict.holds !== false);
    case 'claim': {
      const verdict = run.verdicts.find(({ claim }) => claim === term.claim);
      return verdict !== undefined && (verdict.holds === false) === term.broken;
    }
    case 'upheld':
      return run.verdicts.some(({ claim, holds }) => claim === term.claim && holds === true);
    case 'situation':
      return run.matches.some(({ situation }) => situation === term.situation);
    case 'flaw':
      return run.scenario.flaws.some((flaw) => term.flaw === undefined || term.flaw === flaw);
    case 'order': {
      const [one, other] = [eventOf(run, term.one), eventOf(run, term.other)];
      return one !== undefined && other !== undefined && compare(run.trace, one, other) === term.order;
    }
    case 'changed':
      return Object.keys(run.scenario.rules ?? {}).some((rule) => rule === (term.rule ?? rule));
    case 'some':
      return !walk(run, term.events).next().done;
    case 'text':
      return term.text;
    case 'field': {
      const event = eventOf(run, term.event);
      return event === undefined ? undefined : fieldOf(run.trace, event, term.field);
    }
    case 'count':
      return rowsOf(run, term.events).length;
    case 'aggregate':
      return aggregated(term.by, valuesOf(run, term.events, term.field));
    case 'gap':
      return longestGap(rowsOf(run, term.events).map((event) => run.trace.at(event)));
  }
}

export function eventOf(run: RunReading, event: OneEvent): EventId | undefined {
  if (event.kind === 'cause') {
    const of = eventOf(run, event.of);
    const cause = of === undefined ? -1 : run.trace.cause(of);
    return cause < 0 ? undefined : cause;
  }
  if (event.kind === 'violation') return violationIn(run, event.claim);
  let left = Math.abs(event.place);
  for (const found of walk(run, event.events, event.place < 0)) {
    left -= 1;
    if (left === 0) return found;
  }
  return undefined;
}

/** The last of the events that show that a claim is broken. */
function violationIn({ verdicts }: RunReading, claim: string | undefined): EventId | undefined {
  const broken = verdicts.filter((one) => one.holds === false && (claim === undefined || one.claim === claim));
  const [first] = broken.sort((a, b) => (a.at ?? 0) - (b.at ?? 0));
  return first?.events.at(-1);
}

function rowsOf(run: RunReading, rows: Rows): readonly EventId[] {
  if (rows.kind === 'selection') return [...walk(run, rows)];
  const event = eventOf(run, rows);
  return event === undefined ? [] : [event];
}

/** A list in a field counts as its items. */
function valuesOf(run: RunReading, rows: Rows, field: string): readonly Json[] {
  return rowsOf(run, rows).flatMap((event) => {
    const value = fieldOf(run.trace, event, field);
    if (value === undefined) return [];
    return Array.isArray(value) ? value : [value as Json]; // no list is left
  });
}

function aggregated(by: Aggregate, values: readonly Json[]): number | undefined {
  if (by === 'count') return values.length;
  if (by === 'different') return new Set(values.map(textOf)).size;
  const numbers = values.flatMap((value) => numberOf(value) ?? []).sort((a, b) => a - b);
  if (by === 'sum') return numbers.reduce((sum, number) => sum + number, 0);
  if (by === 'median') return numbers[numbers.length >> 1];
  return by === 'smallest' ? numbers[0] : numbers.at(-1);
}

function longestGap(times: readonly number[]): number {
  return times.reduce((longest, at, index) => Math.max(longest, at - (times[index - 1] ?? at)), 0);
}

/** The events of a selection in their order, or from the last to the first. */
function* walk(run: RunReading, { selection, bounds }: Events, backwards = false): Generator<EventId> {
  const matches = matcherOf(selection, readerOf(run.trace));
  const [first, end] = rangeOf(run, bounds);
  for (let step = 0; step < end - first; step += 1) {
    const id = backwards ? end - 1 - step : first + step;
    if (matches(id)) yield id;
  }
}

function readerOf(trace: Trace): EventReader<EventId, Operand> {
  const field = (id: EventId, name: string) => tested(isEmptyField(trace, id, name) ? null : fieldOf(trace, id, name));
  return {
    part: (id, part) => partOf(trace, id, part),
    field: (id, path) => field(id, path.join('.')),
    operand(operand) {
      if ('field' in operand) return (id) => field(id, operand.field);
      const value = tested(operand.number ?? operand.text);
      return () => value;
    },
  };
}

/** Events that all bounds let in: the first, and the one after the last. */
function rangeOf(run: RunReading, bounds: readonly Bound[]): readonly [first: EventId, end: EventId] {
  const { trace } = run;
  let [first, end] = [0, trace.length];
  for (const bound of bounds) {
    if (bound.kind === 'in') {
      first = Math.max(first, trace.countAt(bound.first - 1));
      end = Math.min(end, trace.countAt(bound.last));
      continue;
    }
    const { kind, what } = bound;
    const event = typeof what === 'number' ? undefined : eventOf(run, what);
    if (typeof what !== 'number' && event === undefined) return [0, 0];
    if (kind === 'after') first = Math.max(first, event === undefined ? trace.countAt(what as number) : event + 1);
    else end = Math.min(end, event ?? trace.countAt((what as number) - 1)); // a time, where it is no event
  }
  return [first, end];
}

/** A test of a field also knows the values of goals: `none`, `2.P1` and `[1,2]`. */
function tested(json: Json | undefined): Value | undefined {
  if (json === null || json === 'null' || json === 'none') return null;
  if (typeof json === 'string') return ballotIn(json) ?? comparable(json.replace(/^\[(.*)\]$/, '$1'));
  return isRecord(json) ? valueOfJson(json) : comparable(json);
}

/** Fields have no declared types: each is compared as a number if it reads as one, and otherwise as text. */
function comparable(value: Json | undefined): number | string | undefined {
  return value === undefined ? undefined : (numberOf(value) ?? textOf(value));
}

function numberOf(value: Json | undefined): number | undefined {
  if (typeof value === 'number') return value;
  return typeof value === 'string' ? numberIn(value) : undefined;
}

/** Lists as scenarios write them: `1,1,4`. */
export function textOf(value: Json): string {
  if (Array.isArray(value)) return value.map(textOf).join(',');
  return typeof value === 'object' && value !== null ? JSON.stringify(value) : String(value);
}
