/** Payments and markers, and the steps of taking a snapshot. */
import { type EventsOf, message, type ProcessId, vocabularyOf } from '../../toolkit.ts';

/** Snapshots are numbered from 1. Accounts that start the same number take one snapshot together. */
export type OfSnapshot = { readonly snapshot: number };
export type Recorded = OfSnapshot & { readonly balance: number };
export type InTransit = OfSnapshot & { readonly from: ProcessId; readonly amount: number };
type Payee = { readonly to: ProcessId };
export type Unaffordable = Payee & { readonly amount: number; readonly balance: number };
/** `number` counts the sender's payments. The algorithm does not read it: it tells equal amounts apart. */
export type Payment = { readonly number: number; readonly amount: number };

export const messages = {
  Payment: message<Payment>({ tone: 'leading', caption: ({ amount }) => dollars(amount) }),
  Marker: message<OfSnapshot>({
    tone: 'seeking',
    caption: ({ snapshot }) => (snapshot === 1 ? 'marker' : `marker ${snapshot}`),
  }),
};

export const steps = {
  record: (who: ProcessId, { balance }: Recorded) => `${who} records a balance of ${dollars(balance)}`,
  'in-transit': (who: ProcessId, { from, amount }: InTransit) =>
    `${who} records ${dollars(amount)} as in transit from ${from}`,
  /** `total`: its recorded balance and the payments on its incoming channels. */
  finish: (who: ProcessId, { total }: OfSnapshot & { readonly total: number }) =>
    `${who} is done, and has recorded ${dollars(total)} in all`,
  'no-channel': (who: ProcessId, { to }: Payee) => `${who} has no channel to ${to}, and pays nothing`,
  'cannot-afford': (who: ProcessId, { to, amount, balance }: Unaffordable) =>
    `${who} has only ${dollars(balance)}, and cannot pay ${to} ${dollars(amount)}`,
};

export function dollars(amount: number): string {
  return `$${amount}`;
}

export type Received = EventsOf<typeof messages>;
export type Of<Type extends Received['type']> = Extract<Received, { type: Type }>;
export const { send, step, stepOf, stepsIn, lastStep, lastReceived, payloadAt, messageOf } = vocabularyOf(
  messages,
  steps,
);
