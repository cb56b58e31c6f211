/** Finds the events that a query selects. A selection is one walk over the run's events. */

import type { Value } from '../../language/expression.ts';
import type { Json, TrueTime } from '../../model/scenario.ts';
import type { EventId } from '../../model/trace/trace-event.ts';
import type { Simulation } from '../../sim/engine/handle.ts';
import { ballotIn, valueOfJson } from '../../sim/goal/values.ts';
import { type EventReader, matcherOf } from '../../sim/selection/selection.ts';
import { isRecord } from '../json/json-values.ts';
import { fieldOf, isEmptyField, partOf } from './event-fields.ts';
import type { Bound, Events, OneEvent, Operand } from './event-query.ts';
import { hasRole } from './past-roles.ts';
import { numberIn } from './query-words.ts';

type Run = Pick<Simulation, 'trace' | 'verdicts' | 'scenario' | 'protocol'>;

export function eventOf(run: Run, event: OneEvent): EventId | undefined {
  if (event.kind === 'cause') {
    const of = eventOf(run, event.of);
    const cause = of === undefined ? -1 : run.trace.cause(of);
    return cause < 0 ? undefined : cause;
  }
  if (event.kind === 'violation') return violationIn(run, event.claim);
  if (event.kind === 'near') return nearest(run, event.events, event.at);
  let left = Math.abs(event.place);
  for (const found of eventsIn(run, event.events, event.place < 0)) {
    left -= 1;
    if (left === 0) return found;
  }
  return undefined;
}

/** Of two events that are equally near, the earlier. */
function nearest(run: Run, events: Events, at: TrueTime): EventId | undefined {
  const distance = (id: EventId) => Math.abs(run.trace.at(id) - at);
  let best: EventId | undefined;
  for (const found of eventsIn(run, events)) {
    if (best === undefined || distance(found) < distance(best)) best = found;
    if (run.trace.at(found) >= at) break;
  }
  return best;
}

/** The last of the events that show that a claim is broken. */
function violationIn({ verdicts }: Run, claim: string | undefined): EventId | undefined {
  const broken = verdicts.filter((one) => one.holds === false && (claim === undefined || one.claim === claim));
  const [first] = broken.sort((a, b) => (a.at ?? 0) - (b.at ?? 0));
  return first?.events.at(-1);
}

/** The events of a selection in their order, or from the last to the first. */
export function* eventsIn(
  run: Run,
  { selection, bounds, byRealSender }: Events,
  backwards = false,
): Generator<EventId> {
  const matches = matcherOf(selection, readerOf(run, byRealSender === true));
  const [first, end] = rangeOf(run, bounds);
  for (let step = 0; step < end - first; step += 1) {
    const id = backwards ? end - 1 - step : first + step;
    if (matches(id)) yield id;
  }
}

function readerOf(run: Run, byRealSender: boolean): EventReader<EventId, Operand> {
  const { trace } = run;
  const field = (id: EventId, name: string) => tested(isEmptyField(trace, id, name) ? null : fieldOf(trace, id, name));
  return {
    part: (id, part) => partOf(trace, id, part, byRealSender),
    field: (id, path) => field(id, path.join('.')),
    operand(operand, place = 'on') {
      if ('role' in operand) return (id) => hasRole(run, id, place, operand.role) && partOf(trace, id, place);
      if ('field' in operand) return (id) => field(id, operand.field);
      const value = tested(operand.number ?? operand.text);
      return () => value;
    },
  };
}

/** Events that all bounds let in: the first, and the one after the last. */
function rangeOf(run: Run, bounds: readonly Bound[]): readonly [first: EventId, end: EventId] {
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
export function tested(json: Json | undefined): Value | undefined {
  if (json === null || json === 'null' || json === 'none') return null;
  if (typeof json === 'string') return ballotIn(json) ?? comparable(json.replace(/^\[(.*)\]$/, '$1'));
  return isRecord(json) ? valueOfJson(json) : comparable(json);
}

/** Fields have no declared types: each is compared as a number if it reads as one, and otherwise as text. */
export function comparable(value: Json | undefined): number | string | undefined {
  return value === undefined ? undefined : (numberOf(value) ?? textOf(value));
}

export function numberOf(value: Json | undefined): number | undefined {
  if (typeof value === 'number') return value;
  return typeof value === 'string' ? numberIn(value) : undefined;
}

/** Lists as scenarios write them: `1,1,4`. */
export function textOf(value: Json): string {
  if (Array.isArray(value)) return value.map(textOf).join(',');
  return typeof value === 'object' && value !== null ? JSON.stringify(value) : String(value);
}
