/** The shop: its three services, what it sells, what clients ask, and rules to leave out. */
import type { OptionsOf, OwnOperation, ProcessInput } from '../../toolkit.ts';
import { CLIENT_OPTIONS, defineOptions, MS } from '../../toolkit.ts';

export const SAGAS = 'Garcia-Molina, Salem 1987';
export const PATTERNS = 'Richardson, Microservices Patterns, 2018';

export const ORDERS = 'O1';
export const PAYMENTS = 'P1';
export const STOCK = 'S1';
export const SERVICES = [ORDERS, PAYMENTS, STOCK];

/** The price of every item. */
export const PRICE = 30;

const COUNT = { kind: 'integer', min: 0, max: 1_000_000 } as const;

export const options = defineOptions({
  balance: {
    title: 'Balance',
    hint: `The money in the account that all clients share. Every item costs ${PRICE}.`,
    fallback: 100,
    ...COUNT,
  },
  books: { title: 'Books', hint: 'How many books are in stock at the start.', fallback: 2, ...COUNT },
  lamps: { title: 'Lamps', hint: 'How many lamps are in stock at the start.', fallback: 0, ...COUNT },
  relayDelay: {
    title: 'Relay delay',
    hint: 'How long a message waits at the front of the outbox before it is sent.',
    fallback: 20 * MS,
    perProcess: true,
  },
  resend: {
    title: 'Resend after',
    hint: 'How long a service waits for an ack before it sends the message again.',
    fallback: 100 * MS,
    perProcess: true,
  },
  ...CLIENT_OPTIONS,
});

export const ownOperations: readonly OwnOperation[] = [
  {
    op: 'order',
    takes: { item: 'text' },
    example: 'order item=book',
    hint: 'Starts a saga that buys a book or a lamp; any other item is out of stock. It fails if the order is cancelled.',
  },
  { op: 'balance', takes: {}, example: 'balance', hint: 'Reads the balance from the payment service.' },
];

export type SagaInput = ProcessInput<OptionsOf<typeof options>>;
