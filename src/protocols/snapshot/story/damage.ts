/** The money that the channels of a run have lost or doubled. */
import { type EventId, eventsOfKind, type Trace } from '../../toolkit.ts';
import { payloadAt } from '../algorithm/messages.ts';

/** In dollars. */
export function damageIn(trace: Trace): { readonly lost: number; readonly doubled: number } {
  const sendsOf = (kind: 'receive' | 'lost') => eventsOfKind(trace, kind).map((id) => trace.cause(id));
  const sum = (sends: Iterable<EventId>) =>
    [...sends].reduce((total, send) => total + (payloadAt('Payment', trace, send)?.amount ?? 0), 0);
  const arrivals = sendsOf('receive');
  const arrived = new Set(arrivals);
  const lost = new Set(trace.streams ? [] : sendsOf('lost').filter((send) => !arrived.has(send)));
  return { lost: sum(lost), doubled: sum(arrivals) - sum(arrived) };
}
