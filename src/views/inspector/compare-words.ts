/** Describes and explains the causal order of two events. */
import * as strings from '#strings/event-details.ts';
import { orderOf } from '../../core/language/compile.ts';
import { compare, type Order, ticks } from '../../core/model/trace/causality.ts';
import { eventsKnown, readClock, stampOf } from '../../core/model/trace/logical-clock.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';

export interface Comparison {
  readonly order: Order;
  readonly title: string;
  readonly why: string;
}

/** `S2·3` for S2's third counted event, or `#17` for an uncounted one. `own` uses the protocol's own logical clock. */
export function eventName(trace: Trace, id: EventId, own = false): string {
  const lane = trace.lane(id);
  const counted = countedAs(trace, id, own);
  return counted === undefined ? `#${id}` : `${trace.lanes[lane]}·${eventsKnown(trace, counted, lane, own)}`;
}

/** The event that represents `id` on the logical clock, if any. */
export function countedAs(trace: Trace, id: EventId, own: boolean): EventId | undefined {
  if (trace.lane(id) < 0 || !ticks(trace, id)) return undefined;
  return own ? stampOf(trace, id) : id;
}

export function compareEvents(trace: Trace, one: EventId, other: EventId, own = false): Comparison {
  const a = countedAs(trace, one, own);
  const b = countedAs(trace, other, own);
  const first = eventName(trace, one, own);
  const second = eventName(trace, other, own);
  if (a === undefined || b === undefined) {
    return {
      order: 'concurrent',
      title: strings.theseCannotBeCompared,
      why: strings.notAnEvent,
    };
  }
  const order = compare(trace, a, b);
  const doubt = own && vectorsMislead(trace, a, b, order) ? strings.vectorsMislead : undefined;
  switch (order) {
    case 'before':
      return {
        order,
        title: strings.happenedBefore(first, second),
        why: doubt ?? strings.knownBefore(first, second),
      };
    case 'after':
      return {
        order,
        title: strings.happenedAfter(first, second),
        why: doubt ?? strings.knownAfter(second, first),
      };
    case 'concurrent':
      return {
        order,
        title: strings.areConcurrent(first, second),
        why: doubt ?? strings.neitherKnows,
      };
    case 'same':
      return { order, title: strings.thisIsOneEvent, why: strings.selectAnother };
  }
}

const SIGNS: Readonly<Record<Order, number>> = { before: -1, after: 1, same: 0, concurrent: Number.NaN };

/** Whether the processes' own vectors fail to show the true order, as after a changed rule or a lost disk. */
export function vectorsMislead(trace: Trace, a: EventId, b: EventId, order: Order): boolean {
  const [first, second] = [a, b].map((event) => readClock(trace, event, 'vector', true)?.value);
  return typeof first === 'object' && !Object.is(Math.sign(orderOf(first, second)), SIGNS[order]);
}
