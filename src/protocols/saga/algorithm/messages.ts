/** The events that carry a saga from service to service, and the step that records each local transaction. */
import { abridged, type EventsOf, message, type ProcessId, type Tone, vocabularyOf } from '../../toolkit.ts';

/** Orders are numbered from 1. */
export type Order = { readonly order: number; readonly item: string };

/** What a local transaction can do to an order, and the words for it. */
const OUTCOMES = {
  created: 'creates',
  confirmed: 'confirms',
  cancelled: 'cancels',
  charged: 'charges for',
  declined: 'declines the payment for',
  refunded: 'refunds',
  reserved: 'reserves the item of',
  refused: 'reports no stock for',
} as const;
export type OrderStatus = keyof typeof OUTCOMES;
export type Commit = Order & { readonly outcome: OrderStatus };

function event(words: string, tone: Tone) {
  return message<Order>({ tone, caption: ({ order }) => `#${order} ${words}` });
}

const events = {
  Created: event('created', 'leading'),
  Charged: event('charged', 'leading'),
  Reserved: event('reserved', 'leading'),
  Declined: event('declined', 'seeking'),
  OutOfStock: event('no stock', 'seeking'),
  Refunded: event('refunded', 'seeking'),
};
export type EventType = keyof typeof events;

export const messages = {
  PlaceOrder: message<{ readonly request: number; readonly item: string }>({
    caption: ({ item }) => `order ${abridged(item, 10)}`,
  }),
  OrderEnded: message<{ readonly request: number; readonly outcome: OrderStatus }>({
    reply: true,
    caption: ({ outcome }) => outcome,
  }),
  GetBalance: message<{ readonly request: number }>({ caption: () => 'balance?' }),
  Balance: message<{ readonly request: number; readonly balance: number }>({
    reply: true,
    caption: ({ balance }) => `balance ${balance}`,
  }),
  ...events,
  Ack: message<{ readonly order: number; readonly type: EventType }>({
    reply: true,
    routine: () => true,
    caption: () => 'ack',
  }),
};

export const steps = {
  decide: (who: ProcessId, { order, outcome }: Commit) => `${who} ${OUTCOMES[outcome]} order ${order}`,
  ignore: (who: ProcessId, { order }: { readonly order: number }) => `${who} ignores a message about order ${order}`,
  read: (who: ProcessId, { client, balance }: { readonly client: ProcessId; readonly balance: number }) =>
    `${who} tells ${client} that the balance is ${balance}`,
};

export type SagaEvent = EventsOf<typeof messages>;
export type Of<Type extends SagaEvent['type']> = Extract<SagaEvent, { type: Type }>;
export const { send, step, stepOf, stepsIn, lastStep, messageOf } = vocabularyOf(messages, steps);
