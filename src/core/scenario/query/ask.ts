/** What a run answers to a query. */

import { compile } from '../../language/compile.ts';
import type { Json } from '../../model/scenario.ts';
import { compare } from '../../model/trace/causality.ts';
import type { EventId } from '../../model/trace/trace-event.ts';
import { changedRuleIds } from '../../sim/changes/rule-lines.ts';
import type { Simulation } from '../../sim/engine/handle.ts';
import { fieldOf } from './event-fields.ts';
import { comparable, eventOf, eventsIn, numberOf, textOf } from './find-events.ts';
import type { Aggregate, Phrase, Quantity, Query, Rows } from './query.ts';

export type RunReading = Pick<Simulation, 'trace' | 'verdicts' | 'matches' | 'scenario' | 'protocol'>;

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
      return changedRuleIds(run.scenario).some((rule) => rule === (term.rule ?? rule));
    case 'some':
      return !eventsIn(run, term.events).next().done;
    case 'measure':
      return undefined; // a plot fills its value in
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

function rowsOf(run: RunReading, rows: Rows): readonly EventId[] {
  if (rows.kind === 'selection') return [...eventsIn(run, rows)];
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
