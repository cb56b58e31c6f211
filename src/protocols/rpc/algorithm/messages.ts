/** A payment on its way: straight to the server and back, or by way of a broker that keeps it until it is consumed. */
import { type EventsOf, message, type ProcessId, vocabularyOf } from '../../toolkit.ts';
import * as strings from '../strings.ts';

/**
 * `request` counts the payments of one client from 1 and matches a reply with its request; `key` is the idempotency key,
 * the same for every try of one payment; null: the client sends none.
 */
export type Payment = {
  readonly request: number;
  readonly key: string | null;
  readonly account: string;
  readonly amount: string;
};

const pay = ({ account, amount, key }: Payment) =>
  key === null ? `${account} ${amount}` : strings.withKey(account, amount, key);

export const messages = {
  Request: message<Payment>({ tone: 'seeking', caption: pay }),
  /** `receipt`: the number of the ledger's entry, from 1; null: not known yet. */
  Reply: message<Answer>({
    reply: true,
    tone: 'leading',
    caption: ({ receipt }) => (receipt === null ? strings.accepted : strings.booked(receipt)),
  }),
  Publish: message<Payment>({ tone: 'seeking', caption: pay }),
  /** The broker has stored the message. */
  Confirm: message<{ readonly request: number }>({ reply: true, tone: 'leading', caption: () => strings.stored }),
  /** `number` counts the broker's messages from 1. */
  Deliver: message<{ readonly number: number; readonly client: ProcessId; readonly payment: Payment }>({
    caption: ({ payment }) => pay(payment),
  }),
  Ack: message<{ readonly number: number }>({ reply: true, caption: ({ number }) => strings.ack(number) }),
};

export type Paid = { readonly client: ProcessId; readonly request: number; readonly receipt: number };
export type Booked = Paid & Pick<Payment, 'account' | 'amount'>;
export type Answer = { readonly request: number; readonly receipt: number | null };

export const steps = {
  retry: (who: ProcessId, { request }: { readonly request: number }) => strings.retries(who, request),
  answered: (who: ProcessId, { request }: Answer) => strings.getsReply(who, request),
  book: (who: ProcessId, detail: Booked) =>
    strings.books(who, detail.request, detail.client, detail.receipt, detail.account, detail.amount),
  repeat: (who: ProcessId, { client, request }: Paid) => strings.repeats(who, request, client),
  keep: (who: ProcessId, { client, request, number }: Omit<Paid, 'receipt'> & { readonly number: number }) =>
    strings.stores(who, request, client, number),
  taken: (who: ProcessId, { number }: { readonly number: number }) => strings.removes(who, number),
};

export type RpcEvent = EventsOf<typeof messages>;
export type Of<Type extends RpcEvent['type']> = Extract<RpcEvent, { type: Type }>;
export const { send, step, messageAt, stepAt, messageOf, stepsIn, lastStep, lastSent, lastReceived } = vocabularyOf(
  messages,
  steps,
);
