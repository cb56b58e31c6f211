/** What has become of the latest numbered messages on one link. The scenes of `links` and `udp-game` show it. */
import { type EventId, isTransportStep, type ProcessId, type Trace } from '../toolkit.ts';

/**
 * `late`: received after one that was sent later. On reliable links one that is `held` has arrived, and waits for one
 * that is `missing`.
 */
export type Fate = 'under way' | 'lost' | 'missing' | 'held' | 'delivered' | 'late' | 'doubled' | 'refused';

export interface Delivery {
  readonly send: EventId;
  /** The field `number` of its payload. */
  readonly number: number;
  readonly fate: Fate;
  /** A reliable link has sent it more than once. */
  readonly isResent: boolean;
}

/** The last `most` messages from `from` to `to`, in the order of sending. */
export function deliveries(trace: Trace, from: ProcessId, to: ProcessId, most: number): readonly Delivery[] {
  const sends = latestSends(trace, trace.lanes.indexOf(from), trace.lanes.indexOf(to), most);
  const fates = new Map<EventId, Fate>(sends.map((send) => [send, 'under way']));
  const resent = new Set<string>();
  let newest = -1;
  for (let id = sends[0] ?? trace.length; id < trace.length; id += 1) {
    if (isTransportStep(trace, id)) {
      const { flags, message } = trace.extra(id) as { readonly flags?: string; readonly message: string }; // see `sendSegment`
      if (flags === 'data again') resent.add(message);
    }
    // Held messages are only in memory.
    if (trace.kind(id) === 'crash' && trace.lanes[trace.lane(id)] === to)
      for (const [send, fate] of fates) if (fate === 'held') fates.set(send, 'missing');
    const send = trace.cause(id);
    const fate = fates.get(send);
    if (fate === undefined) continue;
    fates.set(send, fateAfter(fate, trace, id, send < newest));
    if (trace.kind(id) === 'receive') newest = Math.max(newest, send);
  }
  const lastHeld = sends.findLast((send) => fates.get(send) === 'held') ?? -1;
  return [...fates].map(([send, fate]) => ({
    send,
    number: (trace.extra(send) as { readonly number: number }).number, // both protocols number every message
    fate: fate === 'under way' && send < lastHeld ? 'missing' : fate,
    isResent: resent.has(trace.address(send)),
  }));
}

function latestSends(trace: Trace, from: number, to: number, most: number): readonly EventId[] {
  const sends: EventId[] = [];
  for (let tick = trace.tickCount(from); tick > 0 && sends.length < most; tick -= 1) {
    const id = trace.tick(from, tick);
    if (trace.kind(id) === 'send' && trace.to(id) === to) sends.push(id);
  }
  return sends.reverse();
}

/** `event` was caused by the send of the message. */
function fateAfter(fate: Fate, trace: Trace, event: EventId, isOvertaken: boolean): Fate {
  const [kind, word] = [trace.kind(event), trace.word(event)];
  const isReceived = fate === 'delivered' || fate === 'late' || fate === 'doubled';
  if (kind === 'receive') return isReceived ? 'doubled' : isOvertaken ? 'late' : 'delivered';
  if (isReceived || fate === 'refused') return fate;
  if (kind === 'step') return word === 'hold' && isTransportStep(trace, event) ? 'held' : fate;
  if (kind !== 'lost' || fate === 'held') return fate;
  if (word === 'refused') return 'refused';
  return trace.streams ? 'missing' : 'lost';
}
