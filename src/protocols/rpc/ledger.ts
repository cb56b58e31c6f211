/** Payments as the trace has them: how often asked for, when booked, when answered. */
import type { EventId, ProcessId, Scan, Trace, TrueTime } from '../../sim/define.ts';
import { messageAt, type Payment, stepAt } from './messages.ts';

export interface PaymentRecord extends Payment {
  readonly client: ProcessId;
  /** Sends of the request or of its publication. */
  readonly sends: readonly EventId[];
  /** Bookings: more than one is one too many. */
  readonly effects: readonly { readonly event: EventId; readonly at: TrueTime; readonly receipt: number }[];
  /** Tries that were recognised as copies. */
  readonly repeats: number;
  /** Which try led to which entry of the ledger. */
  readonly links: readonly { readonly send: EventId; readonly receipt: number }[];
  /** Tries that were lost on their way. */
  readonly lost: readonly EventId[];
  readonly answeredAt?: TrueTime;
}

/** In the order in which they were first asked for. */
export function scanPayments(): Scan<readonly PaymentRecord[]> {
  const payments = new Map<string, PaymentRecord>();
  const sends = new Map<string, { readonly name: string; readonly send: EventId }>();
  const amend = (name: string, change: (payment: PaymentRecord) => Partial<PaymentRecord>) => {
    const payment = payments.get(name);
    if (payment !== undefined) payments.set(name, { ...payment, ...change(payment) });
  };
  const read = (trace: Trace, id: EventId) => {
    const kind = trace.kind(id);
    const [message, step] = [messageAt(trace, id), stepAt(trace, id)];
    if (message?.type === 'Request' || message?.type === 'Publish') {
      const client = trace.lanes[trace.lane(id)] ?? '';
      const name = `${client}/${message.payload.request}`;
      if (!payments.has(name))
        payments.set(name, { ...message.payload, client, sends: [], effects: [], repeats: 0, links: [], lost: [] });
      amend(name, (payment) => ({ sends: [...payment.sends, id] }));
      sends.set(trace.address(id), { name, send: id });
    } else if (kind === 'lost') {
      const sent = sends.get(trace.address(id));
      if (sent !== undefined) amend(sent.name, ({ lost }) => ({ lost: [...lost, sent.send] }));
    } else if (step !== undefined && step.name !== 'taken') {
      const { name: word, detail, process, at } = step;
      const name = `${'client' in detail ? detail.client : process}/${detail.request}`;
      if (word === 'book' || word === 'repeat') {
        const cause = tryBehind(trace, id);
        amend(name, ({ links, sends: tries, lost }) => {
          // A broker delivers the next message when the last was acknowledged: then the cause is another payment.
          const send = tries.includes(cause) ? cause : tries.find((one) => !lost.includes(one));
          return send === undefined ? {} : { links: [...links, { send, receipt: detail.receipt }] };
        });
      }
      if (word === 'book')
        amend(name, ({ effects }) => ({ effects: [...effects, { event: id, at, receipt: detail.receipt }] }));
      else if (word === 'repeat') amend(name, ({ repeats }) => ({ repeats: repeats + 1 }));
      else if (word === 'answered') amend(name, () => ({ answeredAt: at }));
    }
  };
  return { read, result: () => [...payments.values()] };
}

/** The request or publication that caused an event. */
function tryBehind(trace: Trace, event: EventId): EventId {
  let id = event;
  while (id >= 0 && !(trace.kind(id) === 'send' && (trace.word(id) === 'Request' || trace.word(id) === 'Publish')))
    id = trace.cause(id);
  return id;
}
