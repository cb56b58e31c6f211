/**
 * The local transactions of the three services. Each commits at once, and puts the event that starts the next one into
 * the outbox (choreography). Forwards: create, charge, reserve, confirm. Backwards: refund, cancel.
 */
import { type PersistentMap, type ProcessId, type Queue, type Reaction, rulesOver } from '../../toolkit.ts';
import { type EventType, type Of, type Order, type OrderStatus, send, step } from './messages.ts';
import { ORDERS, PATTERNS, PAYMENTS, PRICE, SAGAS, type SagaInput, STOCK } from './options.ts';

export type Outgoing = Order & { readonly to: ProcessId; readonly type: EventType };

export interface Service extends Pick<SagaInput, 'id' | 'options' | 'rules'> {
  /** By order, what this service did last. It is also how the service recognizes a repeated event. */
  readonly outcomes: PersistentMap<OrderStatus>;
  /** The events that are not yet acknowledged, oldest first. */
  readonly outbox: Queue<Outgoing>;
  /** The order service: each client's latest request. */
  readonly requests: Readonly<Record<ProcessId, { readonly request: number; readonly order: number }>>;
  /** The payment service. */
  readonly balance: number;
  /** The stock service. */
  readonly books: number;
  readonly lamps: number;
}

export const rule = rulesOver(({ rules }: Service) => rules, {
  status: ['text', 'what this service last did for this order'],
  balance: ['number', 'the money in the account', ({ balance }) => balance],
  price: ['number', 'the price of the item', () => PRICE],
  stock: ['number', 'the number of such items in stock'],
});

export const isNew = rule('is-new', {
  says: 'It takes its step only if it has done nothing for this order yet.',
  source: `${PATTERNS}: idempotent consumer`,
  facts: ['status'],
  is: 'status = none',
});

export function outcomeOf({ outcomes }: Service, order: number): OrderStatus | null {
  return outcomes.get(String(order)) ?? null;
}

function commit(state: Service, { order, item }: Order, outcome: OrderStatus): Reaction<Service> {
  return [
    { ...state, outcomes: state.outcomes.set(String(order), outcome) },
    [step('decide', { order, item, outcome })],
  ];
}

function publish(state: Service, { order, item }: Order, to: ProcessId, type: EventType): Service {
  return { ...state, outbox: state.outbox.push({ order, item, to, type }) };
}

export function placeOrder(state: Service, { from, payload: { request, item } }: Of<'PlaceOrder'>): Reaction<Service> {
  const known = state.requests[from];
  if (known !== undefined && request <= known.request) {
    const outcome = outcomeOf(state, known.order) ?? 'created';
    return [state, outcome === 'created' ? [] : [send(from, 'OrderEnded', { request: known.request, outcome })]];
  }
  const order = { order: state.outcomes.size + 1, item };
  const requests = { ...state.requests, [from]: { request, order: order.order } };
  return commit(publish({ ...state, requests }, order, PAYMENTS, 'Created'), order, 'created');
}

export const canPay = rule('can-pay', {
  says: 'The balance covers the price.',
  source: 'Lightcone',
  facts: ['balance', 'price'],
  is: 'balance >= price',
});

export function charge(state: Service, { payload }: Of<'Created'>): Reaction<Service> {
  if (!canPay(state)) return commit(publish(state, payload, ORDERS, 'Declined'), payload, 'declined');
  return commit(publish({ ...state, balance: state.balance - PRICE }, payload, STOCK, 'Charged'), payload, 'charged');
}

export const isInStock = rule('in-stock', {
  says: 'The item is in stock.',
  source: 'Lightcone',
  facts: ['stock'],
  is: 'stock >= 1',
});

/** The last step that can fail, so it needs no compensation. */
export function reserve(state: Service, { payload }: Of<'Charged'>): Reaction<Service> {
  const shelf = (['books', 'lamps'] as const).find((name) => name === `${payload.item}s`);
  const stock = shelf ? state[shelf] : 0;
  if (!isInStock(state, { stock })) return commit(publish(state, payload, PAYMENTS, 'OutOfStock'), payload, 'refused');
  const next = shelf ? { ...state, [shelf]: stock - 1 } : state;
  return commit(publish(next, payload, ORDERS, 'Reserved'), payload, 'reserved');
}

export const mayRefund = rule('may-refund', {
  says: 'It acts only on an order that is charged and not yet refunded.',
  source: `${PATTERNS}: idempotent consumer`,
  facts: ['status'],
  is: "status = 'charged'",
});

export const compensates = rule('compensates', {
  says: 'It compensates its step: it refunds the price.',
  source: SAGAS,
  is: 'true',
});

/** It adds the price. Restoring the old balance would also undo what other orders did in between. */
export function refund(state: Service, { payload }: Of<'OutOfStock'>): Reaction<Service> {
  if (!compensates(state)) return [publish(state, payload, ORDERS, 'Declined'), []];
  const refunded = { ...state, balance: state.balance + PRICE };
  return commit(publish(refunded, payload, ORDERS, 'Refunded'), payload, 'refunded');
}

export function endOrder(
  state: Service,
  { type, payload }: Of<'Reserved' | 'Declined' | 'Refunded'>,
): Reaction<Service> {
  const outcome = type === 'Reserved' ? 'confirmed' : 'cancelled';
  const [next, effects] = commit(state, payload, outcome);
  const replies = Object.entries(state.requests).flatMap(([client, { request, order }]) =>
    order === payload.order ? [send(client, 'OrderEnded', { request, outcome })] : [],
  );
  return [next, [...effects, ...replies]];
}

/** Nothing is locked between the steps of a saga, so a read sees every step at once. */
export function readBalance(state: Service, { from, payload: { request } }: Of<'GetBalance'>): Reaction<Service> {
  const { balance } = state;
  return [state, [step('read', { client: from, balance }), send(from, 'Balance', { request, balance })]];
}
