/** What a saga promises, and the isolation that it does not promise. */

import type { Claim, EventId, LiveWorld, Situation, Step } from '../../toolkit.ts';
import { broken, own, PersistentMap, situationAt, stateOf, undecided, upheld } from '../../toolkit.ts';
import { type OrderStatus, steps } from '../algorithm/messages.ts';
import { ORDERS, PATTERNS, SAGAS } from '../algorithm/options.ts';
import { service } from '../algorithm/service.ts';

type Commit = Step<typeof steps, 'decide'>;
/** The local transactions of one order, with their events. */
type Done = Readonly<Partial<Record<OrderStatus, EventId>>>;

function record(orders: PersistentMap<Done>, { id, detail: { order, outcome } }: Commit): PersistentMap<Done> {
  return orders.set(String(order), { ...orders.get(String(order)), [outcome]: id });
}

function whatIsWrong(done: Done): string | undefined {
  const has = (outcome: OrderStatus) => done[outcome] !== undefined;
  const isPaid = has('charged') && !has('refunded');
  if (has('confirmed') && !(isPaid && has('reserved'))) return 'is confirmed, but is not both paid and reserved';
  if (has('cancelled') && isPaid) return 'is cancelled, but its charge is not refunded';
  return has('cancelled') && has('reserved') ? 'is cancelled, but its item is reserved' : undefined;
}

export const allOrNothing: Claim<PersistentMap<Done>, Commit> = {
  id: 'all-or-nothing',
  claim: 'When an order ends, all its steps are done, or all that were done are undone.',
  source: SAGAS,
  on: ['decide'],
  start: PersistentMap.empty(),
  observe(before, _, event) {
    const orders = record(before, event);
    const { order } = event.detail;
    const done = orders.get(String(order)) ?? {};
    const wrong = whatIsWrong(done);
    return [
      orders,
      wrong === undefined ? undefined : broken([done.charged ?? event.id, event.id], `Order ${order} ${wrong}.`),
    ];
  },
};

export const atMostOnce: Claim<PersistentMap<Done>, Commit> = {
  id: 'at-most-once',
  claim: 'No step and no compensation takes effect twice.',
  source: `${PATTERNS}: idempotent consumer`,
  on: ['decide'],
  start: PersistentMap.empty(),
  observe(orders, _, event) {
    const { order, outcome } = event.detail;
    const first = orders.get(String(order))?.[outcome];
    return [
      record(orders, event),
      first === undefined ? undefined : broken([first, event.id], `Order ${order} is ${outcome} twice.`),
    ];
  },
};

/** Each step is a transaction of its own, which must leave its database consistent. */
export const neverNegative: Claim<null, Commit> = {
  id: 'never-negative',
  claim: 'The balance and the stock never go below 0.',
  source: 'Lightcone',
  on: ['decide'],
  start: null,
  observe(_, world, { id, process, detail: { order, item, outcome } }) {
    const { balance = 0, books = 0, lamps = 0 } = stateOf(service, world.snapshotOf(process)) ?? {};
    if (outcome === 'charged' && balance < 0)
      return [null, broken([id], `Order ${order} overdraws the account by ${-balance}.`)];
    const isOversold = outcome === 'reserved' && (own({ book: books, lamp: lamps }, item) ?? -1) < 0;
    return [null, isOversold ? broken([id], `Order ${order} reserves an item that is not in stock.`) : undefined];
  },
};

/** How long after a fault a message that left before it may still be under way, beyond the network's delay, µs. */
const CALM = 500_000;

interface Disturbance {
  /** When a fault last began or ended. */
  readonly at: number;
  /** An order that was stuck before. A later fault does not excuse it. */
  readonly stuck?: string | undefined;
}

export const everySagaEnds: Claim<Disturbance> = {
  id: 'every-saga-ends',
  claim: 'Once the services can reach each other, every order is confirmed or cancelled.',
  source: SAGAS,
  on: ['fault'],
  start: { at: 0 },
  observe: (last, world) => [{ at: world.now, stuck: openOrders(last, world.now, world).stuck }, undefined],
  conclude(last, world) {
    const { first, stuck } = openOrders(last, world.duration, world);
    if (first === undefined) return upheld();
    return stuck === undefined
      ? undecided(`Order ${first} has not ended when the run ends.`)
      : broken([], `Order ${stuck} is stuck: it has not ended, and no service has a message for it.`);
  },
};

/** A pending order is stuck if no service has an event for it. */
function openOrders(last: Disturbance, now: number, world: LiveWorld) {
  const services = world.processes.flatMap((id) => stateOf(service, world.snapshotOf(id)) ?? []);
  const pending = services.find(({ id }) => id === ORDERS)?.outcomes.entries((outcome) => outcome === 'created') ?? [];
  const moving = new Set(services.flatMap(({ outbox }) => Array.from(outbox, ({ order }) => String(order))));
  const isCalm = now - last.at > CALM + world.delayBound;
  const stuck = pending.find(([order]) => !moving.has(order) && (isCalm || order === last.stuck));
  return { first: pending[0]?.[0], stuck: stuck?.[0] };
}

export const compensation = situationAt(steps, 'decide', {
  id: 'compensation',
  title: 'A charge is undone by a refund',
  when: ({ outcome }) => outcome === 'refunded',
});

export const repeatedMessage = situationAt(steps, 'ignore', {
  id: 'repeated-message',
  title: 'A service recognizes a repeated message',
});

/** Memory: the orders, and the last event that depended on the balance: a read, or a payment that was declined. */
export const halfDoneSeen: Situation<
  { readonly orders: PersistentMap<Done>; readonly seen: EventId },
  Step<typeof steps, 'decide' | 'read'>
> = {
  id: 'half-done-seen',
  title: 'Somebody has seen a charge that is now undone',
  on: ['decide', 'read'],
  start: { orders: PersistentMap.empty(), seen: -1 },
  observe({ orders, seen }, _, event) {
    if (event.name === 'read' || event.detail.outcome === 'declined') return [{ orders, seen: event.id }, undefined];
    const { charged = event.id, refunded } = orders.get(String(event.detail.order)) ?? {};
    const wasSeen = event.detail.outcome === 'refunded' && refunded === undefined && charged < seen;
    return [{ orders: record(orders, event), seen }, wasSeen ? [charged, seen, event.id] : undefined];
  },
};
