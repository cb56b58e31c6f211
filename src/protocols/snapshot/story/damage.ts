/** What the channels of a run did against the algorithm’s premise. */
import { type EventId, eventsOfKind, type Trace } from '../../../core/sim/define.ts';
import { payloadAt } from '../algorithm/messages.ts';

export interface Damage {
  /** Dollars. */
  readonly lost: number;
  readonly doubled: number;
  /** A marker and a payment arrived in another order than they were sent. */
  readonly isReordered: boolean;
}

export function damageIn(trace: Trace): Damage {
  const amountOf = (send: EventId) => payloadAt('Payment', trace, send)?.amount ?? 0;
  const arrived = new Set<EventId>();
  const latest = new Map<string, EventId>();
  let doubled = 0;
  let isReordered = false;
  for (const send of eventsOfKind(trace, 'receive').map((id) => trace.cause(id))) {
    const keyOf = (type: string) => `${trace.from(send)} ${trace.to(send)} ${type}`;
    const type = trace.word(send);
    if (arrived.has(send)) doubled += amountOf(send);
    else isReordered ||= send < (latest.get(keyOf(type === 'Marker' ? 'Payment' : 'Marker')) ?? -1);
    arrived.add(send);
    latest.set(keyOf(type), Math.max(send, latest.get(keyOf(type)) ?? -1));
  }
  const hit = new Set(trace.streams ? [] : eventsOfKind(trace, 'lost').map((id) => trace.cause(id)));
  const lost = [...hit].reduce((sum, send) => sum + (arrived.has(send) ? 0 : amountOf(send)), 0);
  return { lost, doubled, isReordered };
}
