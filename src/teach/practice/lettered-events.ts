/** The events of a run with a logical clock, lettered as in a textbook. */

import { compare } from '../../core/model/trace/causality.ts';
import type { StampDetail } from '../../core/model/trace/logical-clock.ts';
import { stampOf } from '../../core/model/trace/logical-clock.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { printValue } from '../../core/rules/print-rule.ts';
import type { LetteredEvent } from './question.ts';

export function firstStamps(trace: Trace, count: number): readonly EventId[] {
  return trace.steps('stamp').slice(0, count);
}

/** The stamps that this event depends on, with its own. */
export function pastOf(trace: Trace, event: EventId): readonly EventId[] {
  return trace.steps('stamp', 0, event + 1).filter((one) => compare(trace, one, event) !== 'concurrent');
}

/** Whether a diagram of these stamps fits a phone, and shows the one before the last on its lane. */
export function isReadable(trace: Trace, stamps: readonly EventId[]): boolean {
  const lanes = stamps.map((one) => trace.lane(one));
  return lanes.length >= 4 && lanes.length <= 7 && lanes.filter((lane) => lane === lanes.at(-1)).length > 1;
}

/** The letters go along one process after the other, so that they tell nothing about the order between processes. */
export function letteredEvents(trace: Trace, stamps: readonly EventId[]): readonly LetteredEvent[] {
  const byLane = stamps.toSorted((a, b) => trace.lane(a) - trace.lane(b));
  return stamps.map((event) => {
    const { value, of, to = '' } = trace.extra(event) as StampDetail; // the detail of a `stamp` step
    const send = of === 'receive' ? stampOf(trace, trace.cause(event - 1)) : undefined;
    return {
      letter: String.fromCharCode(97 + byLane.indexOf(event)),
      event,
      lane: trace.lane(event),
      stamp: printValue(value),
      ...(of === 'send' && { to: trace.lanes.indexOf(to) }),
      ...(send !== undefined && { from: stamps.indexOf(send) }),
    };
  });
}

export function byLetter(events: readonly LetteredEvent[]): readonly LetteredEvent[] {
  return events.toSorted((a, b) => a.lane - b.lane);
}
