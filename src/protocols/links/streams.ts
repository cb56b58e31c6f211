/** What a sender has sent on one link, and what has become of each item: read from the trace. */
import type { EventId, ProcessId, Scan, Trace } from '../../sim/define.ts';
import { messageAt } from './messages.ts';

/** `late`: received after an item that was sent later. */
export type ItemState = 'on its way' | 'lost' | 'held' | 'delivered' | 'late' | 'doubled' | 'refused';

interface Counts {
  readonly number: number;
  readonly send: EventId;
  /** Transmissions of the transport; 1 for a datagram. */
  readonly transmissions: number;
  /** Copies that were lost on the way. */
  readonly lost: number;
  /** Copies that came and were discarded. */
  readonly discarded: number;
  /** How often its receiver was given it. */
  readonly received: number;
  readonly held: boolean;
  readonly late: boolean;
  readonly refused: boolean;
  /** The last event that concerns it. */
  readonly event: EventId;
}

export interface SentItem extends Counts {
  readonly state: ItemState;
}

type Draft = { -readonly [Field in keyof Counts]: Counts[Field] };

/** The last `most` items sent from `from` to `to`, in order. */
export function scanStream(from: ProcessId, to: ProcessId, most = Infinity): Scan<readonly SentItem[]> {
  const items = new Map<EventId, Draft>();
  const byAddress = new Map<string, Draft>();
  let highest = 0;
  const read = (trace: Trace, id: EventId) => {
    const [kind, word] = [trace.kind(id), trace.word(id)];
    if (kind === 'send' && trace.lanes[trace.lane(id)] === from && trace.lanes[trace.to(id)] === to) {
      const number = messageAt(trace, id)?.payload.number ?? 0;
      const counts = { transmissions: trace.streams ? 0 : 1, lost: 0, discarded: 0, received: 0 };
      const item = { number, send: id, ...counts, held: false, late: false, refused: false, event: id };
      items.set(id, item);
      byAddress.set(trace.address(id), item);
      return;
    }
    if (kind === 'step' && word === 'segment') {
      const { message = '' } = trace.extra(id) as { readonly message?: string }; // the transport's own step
      const sent = byAddress.get(message);
      if (sent !== undefined) sent.transmissions += 1;
      return;
    }
    const item = items.get(trace.cause(id));
    if (item === undefined) return;
    if (kind === 'receive') {
      item.received += 1;
      item.late ||= item.number < highest;
      highest = Math.max(highest, item.number);
    } else if (kind === 'lost' && word === 'refused') item.refused = true;
    else if (kind === 'lost') item.lost += 1;
    else if (kind === 'step' && word === 'hold') item.held = true;
    else if (kind === 'step' && word === 'discard') item.discarded += 1;
    else return;
    item.event = id;
  };
  return {
    read,
    result: (trace: Trace) =>
      [...items.values()].slice(-most).map((item) => ({ ...item, state: stateOf(item, trace.streams) })),
  };
}

function stateOf({ received, late, refused, held, lost }: Counts, streams: boolean): ItemState {
  if (received > 1) return 'doubled';
  if (received === 1) return late ? 'late' : 'delivered';
  if (refused) return 'refused';
  if (held) return 'held';
  return lost > 0 && !streams ? 'lost' : 'on its way';
}
