/** How the orders ended, and whether the money is right. */
import { say } from '#say';
import { wipedAt } from '../../common/past-events.ts';
import { count, listOf, type OutcomeTelling, type RunSoFar, stateIn, type World } from '../../toolkit.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { PAYMENTS } from '../algorithm/options.ts';
import { service } from '../algorithm/service.ts';
import { historiesOf, owed } from './history.ts';

export function outcome(world: World, run: RunSoFar): OutcomeTelling {
  const orders = historiesOf(run.trace);
  if (orders.size === 0)
    return { result: 'open', text: 'No order has been created.', safe: 'No order has been created.' };
  const lost = lostStep(run);
  if (lost) return { result: 'allowed', text: say`${lost.process} lost its disk, and with it a committed step.` };
  const balance = say`The balance is ${stateIn(service, world, PAYMENTS)?.balance}.`;
  for (const [order, history] of orders) {
    const charges = history.filter((one) => one === 'charged').length;
    if (charges > 1) return { result: 'allowed', text: say`Order ${order} was charged ${charges} times. ${balance}` };
    if (owed(history) < 0)
      return { result: 'allowed', text: say`Order ${order} was charged once, but refunded more than once. ${balance}` };
    if (owed(history) > 0 && history.includes('cancelled'))
      return { result: 'allowed', text: say`Order ${order} is cancelled, but the client has paid for it. ${balance}` };
  }
  const ends = (['confirmed', 'cancelled'] as const).flatMap((end) => {
    const ended = [...orders.values()].filter((history) => history.includes(end));
    return ended.length > 0 ? `${count(ended.length, 'order')} ${end}` : [];
  });
  const text = say`${listOf(ends)}, and nothing half done. ${balance}`;
  return { result: 'fine', text, safe: balance };
}

/** The first commit that a wipe has erased. */
export function lostStep(run: RunSoFar) {
  return stepsIn('decide', run.trace).find(({ process, at }) => at < wipedAt(run, process));
}
