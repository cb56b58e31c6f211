/** Identifies the transport's own steps. Views hide them by default, and protocols and claims never see them. */
import type { Json } from '../../../model/scenario.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import type { EventId } from '../../../model/trace/trace-event.ts';

export const TRANSPORT_STEPS = ['segment', 'ack', 'hold', 'deliver', 'discard'];

type Detail = Readonly<Record<string, Json>>;

/**
 * A marker class, since a protocol's steps may have the same names and fields. It does not appear in the JSON trace.
 */
class TransportDetail {}

/** Marks a step detail as the transport's. */
export function transportDetail(fields: Detail): Detail {
  return Object.assign(new TransportDetail(), fields);
}

export function isTransportDetail(detail: unknown): boolean {
  return detail instanceof TransportDetail;
}

export function isTransportStep(trace: Trace, id: EventId): boolean {
  return trace.streams && isTransportDetail(trace.extra(id));
}
