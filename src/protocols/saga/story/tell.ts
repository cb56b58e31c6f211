/** The sentence of the moment: which step commits, fails or is undone, and what a crash does to the outbox. */

import { say } from '#say';
import { triggerOf } from '../../common/past-events.ts';
import { isCausedByTimer } from '../../common/recent-history.ts';
import { restartAfter } from '../../common/restarts.ts';
import { tellRetry } from '../../common/retries.ts';
import type { AtEvent, AtStep, EventId, Occasion, ProcessId, Telling } from '../../toolkit.ts';
import { abridged, narration, stateIn, withStatus } from '../../toolkit.ts';
import { type Commit, lastStep, type messages, type OrderStatus, type steps } from '../algorithm/messages.ts';
import { PAYMENTS, PRICE } from '../algorithm/options.ts';
import { keepsOutbox, service } from '../algorithm/service.ts';
import { canPay, isInStock, isNew, mayRefund } from '../algorithm/transactions.ts';
import { balanceAfter, historiesOf } from './history.ts';

export const tell = narration<typeof messages, typeof steps>({
  steps: {
    decide: (at) => withRestart(COMMITS[at.detail.outcome](at), at),
    ignore: ofIgnored,
    read: ({ detail: { client, balance } }) => ({
      text: say`${client} asks for the balance, which is ${balance}. The read does not wait for any order to end.`,
      title: 'Balance is read',
    }),
  },
  events: { crash: ofCrash, send: ofSend, step: tellRetry },
});

const COMMITS: Readonly<Record<OrderStatus, (at: AtStep<Commit>) => Telling>> = {
  created: ({ who, detail: { order, item } }) => ({
    text: say`Step 1: ${who} creates order ${order} (${abridged(item, 20)}), and <settled>commits</settled>.`,
    title: `Order ${order} created`,
  }),
  charged: ({ who, detail: { order }, past, scenario }) => ({
    text: say`Step 2: ${who} charges ${PRICE} for order ${order}, and <settled>commits</settled>. The balance is ${balanceAfter(past, scenario)}.`,
    title: `Order ${order} paid`,
    despite: [isNew, canPay],
  }),
  reserved: ({ who, detail: { order, item } }) => ({
    text: say`Step 3: ${who} reserves a ${abridged(item, 20)} for order ${order}, and <settled>commits</settled>.`,
    title: 'Item reserved',
    despite: [isNew, isInStock],
  }),
  confirmed: ({ who, detail: { order } }) => ({
    text: say`Three services have each committed one step, so <settled>${who} confirms the order</settled>. No step failed, so nothing has to be undone.`,
    assumes: [isNew, canPay, isInStock],
    plain: say`${who} hears that the item is reserved, and confirms order ${order}.`,
    title: `Order ${order} confirmed`,
    weight: 'key',
  }),
  refused: ({ who, detail: { order, item } }) => ({
    text: say`<fault>Step 3 fails</fault>: ${who} has no ${abridged(item, 20)} for order ${order}. Steps 1 and 2 have already committed.`,
    title: 'Out of stock',
    rule: isInStock,
  }),
  declined: ofDeclined,
  refunded: ofRefund,
  cancelled: ofCancelled,
};

function noting(event: EventId, words: string, tone: 'now' | 'fault' = 'now'): Telling['focus'] {
  return { chain: 1, notes: [{ event, words, tone }] };
}

/** The previous step of a service for this order. */
function previousAt(who: ProcessId, { event, detail: { order }, past }: AtStep<Commit>) {
  return lastStep(
    'decide',
    past,
    ({ id, process, detail }) => id < event.id && process === who && detail.order === order,
  );
}

function ofDeclined({ event, detail: { order }, past, decided }: AtStep<Commit>): Telling {
  const text = say`<fault>Step 2 fails</fault>: order ${order} costs ${PRICE}, and the balance is ${decided(canPay)?.facts.balance}.`;
  const failure = { title: 'Payment fails', weight: 'harm', rule: canPay } as const;
  const charge = lastStep('decide', past, ({ id, process }) => id < event.id && process === PAYMENTS);
  const history = historiesOf(past).get(charge?.detail.order ?? 0) ?? [];
  if (charge?.detail.outcome !== 'charged' || history.includes('confirmed') || history.includes('cancelled'))
    return { ...failure, text };
  const cause = say`Order ${charge.detail.order} is only half done, but its charge already counts: sagas are not isolated.`;
  return { ...failure, text: say`${text} ${cause}`, focus: noting(charge.id, `for order ${charge.detail.order}`) };
}

function ofRefund(at: AtStep<Commit>): Telling {
  const { who, detail, past } = at;
  const balance = balanceAfter(past, at.scenario);
  if (at.decided(mayRefund)?.facts.status === 'refunded') {
    const text = say`The message comes again, and ${who} <fault>refunds order ${detail.order} again</fault>. The balance is ${balance}.`;
    return { text, title: 'Refunded twice', despite: [mayRefund], weight: 'harm' };
  }
  const read = lastStep('read', past);
  const wasSeen = read && read.id > (previousAt(PAYMENTS, at)?.id ?? Infinity);
  return {
    text: say`Step 3 failed, but the charge has committed and cannot be rolled back. So ${who} compensates: <now>it refunds ${PRICE}</now>, and the balance is ${balance}.`,
    title: 'Refund',
    weight: 'key',
    focus: wasSeen ? noting(read.id, `${read.detail.client} sees the charge`) : undefined,
  };
}

function ofCancelled(at: AtStep<Commit>): Telling {
  const { who } = at;
  const { order } = at.detail;
  const charge = previousAt(PAYMENTS, at);
  if (charge?.detail.outcome !== 'charged')
    return { text: say`${who} compensates step 1: it cancels order ${order}.`, title: `Order ${order} cancelled` };
  return {
    text: say`${who} cancels order ${order}, but <fault>nobody has refunded</fault> the charge of ${PRICE}. The client has paid for nothing.`,
    title: 'No refund',
    weight: 'harm',
    focus: noting(charge.id, 'not refunded', 'fault'),
  };
}

/** Adds that the message behind a commit outlived its sender's crash, unless the sentence has a cause already. */
function withRestart(telling: Telling, at: AtStep<Commit>): Telling {
  const { event, past } = at;
  const trigger = triggerOf(past, event.id);
  if (telling.focus || trigger?.kind !== 'receive' || trigger.type === 'PlaceOrder') return telling;
  const sender = previousAt(trigger.from, at);
  const restart = sender && restartAfter(past.prefix(past.cause(trigger.id)), sender.id);
  if (restart === undefined) return telling;
  const text = say`${trigger.from} crashed, but its message was safe in its outbox, on disk. ${telling.text}`;
  return { ...telling, text, focus: noting(restart, 'restarts, reads outbox') };
}

function ofIgnored({ who, detail: { order }, world, decided }: AtStep<Pick<Commit, 'order'>>): Telling {
  const reason = stateIn(service, world(), who)?.outcomes.get(String(order))
    ? say`A message comes twice. ${who} has already handled such a message about order ${order}`
    : say`${who} has no record of order ${order}`;
  return {
    text: say`${reason}, so <now>it changes nothing</now>.`,
    title: 'Message ignored',
    weight: 'key',
    rule: decided(mayRefund) ? mayRefund : decided(isNew) && isNew,
    focus: { chain: 1 },
  };
}

function ofSend(at: AtEvent<'send'>): Telling | undefined {
  const { event, who, past } = at;
  if (!isCausedByTimer(past, event.id, 'resend')) return tellRetry(at);
  const text = say`${who} has no ack from ${event.to}, so it sends its message again.`;
  return { text, title: `${who} sends again`, focus: { chain: 0 } };
}

function ofCrash({ event, who, world, decided }: Occasion): Telling | undefined {
  const order = stateIn(service, world(), who)?.outbox.first?.order;
  if (order === undefined || withStatus(world(), 'crashed', [who]).length === 0) return undefined;
  if (!decided(keepsOutbox)?.departs)
    return {
      text: say`<fault>${who} crashes</fault>. Its message about order ${order} is safe in the outbox, a table on its disk.`,
    };
  return {
    text: say`<fault>${who} crashes</fault>. Its step for order ${order} is on disk, but its message was only in memory. After a restart it has nothing to send.`,
    focus: { notes: [{ event: event.id, words: 'crash: next message lost', tone: 'fault' }] },
    weight: 'harm',
  };
}
