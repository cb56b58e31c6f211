/** What the trace shows of the orders and the balance. */
import { eventsOfKind, type Scenario, type Trace } from '../../../core/sim/define.ts';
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
