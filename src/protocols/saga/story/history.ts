/** What the trace shows of the orders and the balance. */
import { say, type Words } from '#say';
import { eventsOfKind, type RunSoFar, type Scenario, type Trace } from '../../toolkit.ts';
import { type OrderStatus, stepsIn } from '../algorithm/messages.ts';
import { options, PAYMENTS, PRICE } from '../algorithm/options.ts';

/** By order, what the services did to it. */
export function historiesOf(trace: Trace): ReadonlyMap<number, readonly OrderStatus[]> {
  const orders = new Map<number, readonly OrderStatus[]>();
  for (const { detail } of stepsIn('decide', trace))
    orders.set(detail.order, [...(orders.get(detail.order) ?? []), detail.outcome]);
  return orders;
}

/** An order's charges less its refunds. */
export function owed(history: readonly OrderStatus[]): number {
  return history.filter((one) => one === 'charged').length - history.filter((one) => one === 'refunded').length;
}

/** The world would not do: it is that at the end of an instant, in which a service may commit several times. */
export function balanceAfter(past: Trace, scenario: Scenario): number {
  const restarts = eventsOfKind(past, 'restart').filter((id) => past.lanes[past.lane(id)] === PAYMENTS);
  const wipe = restarts.findLast((id) => past.word(id) === 'wiped') ?? -1;
  const commits = stepsIn('decide', past, { process: PAYMENTS }).filter(({ id }) => id > wipe);
  const opening = Number(scenario.options.balance ?? options.balance.fallback);
  return opening - PRICE * owed(commits.map(({ detail }) => detail.outcome));
}

/** By order, why its step need not have failed. It assumes that no disk was lost. */
export function needlessFailures({ scenario, trace }: RunSoFar): ReadonlyMap<number, Words> {
  const opening = (name: 'balance' | 'books' | 'lamps') => Number(scenario.options[name] ?? options[name].fallback);
  const stock = new Map(Object.entries({ book: opening('books'), lamp: opening('lamps') }));
  const reasons = new Map<number, Words>();
  let balance = opening('balance');
  for (const { process, detail } of stepsIn('decide', trace)) {
    const { order, item, outcome } = detail;
    const left = stock.get(item) ?? 0;
    balance -= PRICE * owed([outcome]);
    if (outcome === 'reserved') stock.set(item, left - 1);
    if (outcome === 'declined' && balance >= PRICE)
      reasons.set(order, say`${process} declined order ${order}, although the balance of ${balance} covered it.`);
    if (outcome === 'refused' && left > 0)
      reasons.set(order, say`${process} refused order ${order}, although a ${item} was in stock.`);
  }
  return reasons;
}
