/** The sentence of the moment: which step commits, fails or is undone, and what a crash does to the outbox. */

import { abridged, count, joined, listOf } from '../../../core/base/words.ts';
import {
  type EventId,
  eventsOfKind,
  type FoundStep,
  type OutcomeTelling,
  type ProcessId,
  type RunSoFar,
  type Scenario,
  stateIn,
  type Telling,
  type Trace,
  type TraceEvent,
  tellObstacles,
  type World,
  withStatus,
} from '../../../core/sim/define.ts';
import type { EventNote } from '../../../core/sim/protocol/telling.ts';
import { isCausedByTimer, triggerOf, wipedAt } from '../../common/past-events.ts';
import { restartAfter } from '../../common/restarts.ts';
import { tellRetry } from '../../common/retries.ts';
import { type OrderStatus, stepOf, type steps, stepsIn } from '../algorithm/messages.ts';
import { PAYMENTS, PRICE } from '../algorithm/options.ts';
import { service } from '../algorithm/service.ts';

type Commit = Parameters<typeof steps.decide>[1];

export function tell(event: TraceEvent, world: () => World, { flaws }: Scenario, past: Trace): Telling | undefined {
  if (event.kind === 'crash') return ofCrash(event, world());
  const step = stepOf(event);
  if (step === undefined) return ofResend(event, world, past) ?? tellRetry(event, world, past);
  const { process } = step;
  switch (step.name) {
    case 'decide': {
      const history = stepsIn('decide', past, { latest: 60 }).filter(
        ({ detail }) => detail.order === step.detail.order,
      );
      const balance = balanceAfter(step.id, world(), past);
      const told = ofCommit(
        process,
        step.detail,
        balance,
        owed(history.map(({ detail }) => detail.outcome)),
        !flaws.includes('no-compensation'),
      );
      return withCause(told, step, history, past);
    }
    case 'ignore':
      return {
        text: stateIn(service, world(), process)?.outcomes.get(String(step.detail.order))
          ? `A message comes twice. ${process} has already handled such a message about order ${step.detail.order}, so it changes nothing.`
          : `${process} has no record of order ${step.detail.order}, so it changes nothing.`,
        phrases: { now: 'it changes nothing' },
        title: 'Message ignored',
        weight: 'key',
        focus: { chain: 1 },
      };
    case 'read':
      return {
        text: `${step.detail.client} asks for the balance, which is ${step.detail.balance}. The read does not wait for any order to end.`,
        title: 'Balance is read',
      };
  }
}

/** `world` is that at the end of the instant, in which a service that resumes may commit again. So the steps are counted. */
function balanceAfter(event: EventId, world: World, past: Trace): number {
  const { balance = 0, options } = stateIn(service, world, PAYMENTS) ?? {};
  const process = world.processes.find(({ id }) => id === PAYMENTS);
  if (process === undefined || past.lane(event) !== process.lane) return balance;
  // A commit sends one ack. A higher clock shows that more has happened since.
  if (process.lamport <= past.lamport(event) + 1) return balance;
  return countedBalance(past, options?.balance ?? 0);
}

/** The balance at the end of the trace. */
export function countedBalance(past: Trace, opening: number): number {
  const wipe =
    eventsOfKind(past, 'restart').findLast(
      (id) => past.lanes[past.lane(id)] === PAYMENTS && past.word(id) === 'wiped',
    ) ?? -1;
  const commits = stepsIn('decide', past, { process: PAYMENTS }).filter(({ id }) => id > wipe);
  return opening - PRICE * owed(commits.map(({ detail }) => detail.outcome));
}

function ofResend(event: TraceEvent, world: () => World, past: Trace): Telling | undefined {
  if (event.kind !== 'send' || !isCausedByTimer(past, event.id, 'resend')) return undefined;
  const { process, to } = event;
  return {
    text: joined([
      `${process} has no ack from ${to}, so it sends its message again.`,
      tellObstacles(world(), process, [to]),
    ]),
    title: `${process} sends again`,
    focus: { chain: 0 },
  };
}

/** By order, what the services did to it. */
export function historiesOf(trace: Trace): ReadonlyMap<number, readonly OrderStatus[]> {
  const orders = new Map<number, readonly OrderStatus[]>();
  for (const { detail } of stepsIn('decide', trace))
    orders.set(detail.order, [...(orders.get(detail.order) ?? []), detail.outcome]);
  return orders;
}

export function outcome(world: World, run: RunSoFar): OutcomeTelling {
  const orders = historiesOf(run.trace);
  if (orders.size === 0)
    return { result: 'open', text: 'No order has been created.', safe: 'No order has been created.' };
  const lost = lostStep(run);
  if (lost !== undefined)
    return {
      result: 'harm',
      text: `${lost.process} lost its disk, and with it a committed step of order ${lost.detail.order}.`,
    };
  const balance = `The balance is ${stateIn(service, world, PAYMENTS)?.balance}.`;
  for (const [order, history] of orders) {
    if (owed(history) < 0)
      return { result: 'harm', text: `Order ${order} was charged once, but refunded more than once. ${balance}` };
    if (owed(history) > 0 && history.includes('cancelled'))
      return { result: 'harm', text: `Order ${order} is cancelled, but the client has paid for it. ${balance}` };
  }
  const ended = (['confirmed', 'cancelled'] as const).map((end) => ({
    end,
    number: [...orders.values()].filter((one) => one.includes(end)).length,
  }));
  const ends = ended.filter(({ number }) => number > 0).map(({ end, number }) => `${count(number, 'order')} ${end}`);
  return {
    result: 'fine',
    text: `The run ends with ${listOf(ends)}, and nothing half done. ${balance}`,
    safe: balance,
  };
}

/** The first commit that a wipe has erased. */
export function lostStep(run: RunSoFar) {
  return stepsIn('decide', run.trace).find(({ process, at }) => at < wipedAt(run, process));
}

/** An order's charges less its refunds. */
export function owed(history: readonly OrderStatus[]): number {
  return history.filter((one) => one === 'charged').length - history.filter((one) => one === 'refunded').length;
}

function ofCrash({ id, process: who = '' }: TraceEvent, world: World): Telling | undefined {
  const state = stateIn(service, world, who);
  const order = state?.outbox.first?.order;
  if (state === undefined || order === undefined || withStatus(world, 'crashed', [who]).length === 0) return undefined;
  const phrases = { fault: `${who} crashes` };
  return state.flaws.includes('no-outbox')
    ? {
        text: `${who} crashes. Its step for order ${order} is on disk, but its message was only in memory. After a restart it has nothing to send.`,
        focus: { notes: [{ event: id, words: 'crash: next message lost', tone: 'fault' }] },
        weight: 'harm',
        phrases,
      }
    : { text: `${who} crashes. Its message about order ${order} is safe in the outbox, a table on its disk.`, phrases };
}

/** Adds what led to a commit: a message that outlived its sender's crash, or another order's charge. */
function withCause(
  told: Telling,
  { id, detail }: FoundStep<Commit>,
  history: readonly FoundStep<Commit>[],
  past: Trace,
): Telling {
  const adding = (text: string, note: EventNote): Telling => ({ ...told, text, focus: { chain: 1, notes: [note] } });
  if (detail.outcome === 'declined') {
    const latest = stepsIn('decide', past, { process: PAYMENTS, latest: 2 })[0];
    const ends = historiesOf(past).get(latest?.detail.order ?? 0) ?? [];
    if (latest?.detail.outcome !== 'charged' || ends.includes('confirmed') || ends.includes('cancelled')) return told;
    const text = `${told.text} Order ${latest.detail.order} is only half done, but its charge already counts: sagas are not isolated.`;
    return adding(text, { event: latest.id, words: `for order ${latest.detail.order}`, tone: 'now' });
  }
  const charge = history.find((one) => one.detail.outcome === 'charged');
  if (detail.outcome === 'cancelled' && told.weight === 'harm' && charge)
    return adding(`${told.text} The client has paid for nothing.`, {
      event: charge.id,
      words: 'not refunded',
      tone: 'fault',
    });
  const [read] = stepsIn('read', past, { latest: 1 });
  if (detail.outcome === 'refunded' && told.weight === 'key' && charge && read && read.id > charge.id)
    return adding(told.text, { event: read.id, words: `${read.detail.client} sees the charge`, tone: 'now' });
  const trigger = triggerOf(past, id);
  const sender = history.findLast(({ process }) => trigger?.kind === 'receive' && process === trigger.from);
  const event = sender && trigger && restartAfter(past.prefix(past.cause(trigger.id)), sender.id);
  if (sender === undefined || event === undefined) return told;
  const text = `${sender.process} crashed, but its message was safe in its outbox, on disk. ${told.text}`;
  return adding(text, { event, words: 'restarts, reads outbox', tone: 'now' });
}

function ofCommit(
  who: ProcessId,
  { order, item, outcome }: Commit,
  balance: number,
  charges: number,
  compensates: boolean,
): Telling {
  const name = abridged(item, 20);
  const phrases = { settled: 'commits' };
  switch (outcome) {
    case 'created':
      return {
        text: `Step 1: ${who} creates order ${order} (${name}), and commits.`,
        title: `Order ${order} created`,
        phrases,
      };
    case 'charged':
      return {
        text: `Step 2: ${who} charges ${PRICE} for order ${order}, and commits. The balance is ${balance}.`,
        title: `Order ${order} paid`,
        phrases,
      };
    case 'reserved':
      return {
        text: `Step 3: ${who} reserves a ${name} for order ${order}, and commits.`,
        title: 'Item reserved',
        phrases,
      };
    case 'declined':
      return {
        text: `Step 2 fails: order ${order} costs ${PRICE}, and the balance is ${balance}.`,
        title: 'Payment fails',
        weight: 'harm',
        phrases: { fault: 'Step 2 fails' },
      };
    case 'refused':
      return {
        text: `Step 3 fails: ${who} has no ${name} for order ${order}. Steps 1 and 2 have already committed.`,
        title: 'Out of stock',
        phrases: { fault: 'Step 3 fails' },
      };
    case 'refunded':
      return charges < 0
        ? {
            text: `The message comes again, and ${who} refunds order ${order} again. The balance is ${balance}.`,
            title: 'Refunded twice',
            phrases: { fault: `refunds order ${order} again` },
            weight: 'harm',
          }
        : {
            text: `Step 3 failed, but the charge has committed and cannot be rolled back. So ${who} compensates: it refunds ${PRICE}, and the balance is ${balance}.`,
            title: 'Refund',
            weight: 'key',
            phrases: { now: `it refunds ${PRICE}` },
          };
    case 'cancelled':
      return charges > 0
        ? {
            text: `${who} cancels order ${order}, but nobody has refunded the charge of ${PRICE}.`,
            title: 'No refund',
            phrases: { fault: 'nobody has refunded' },
            weight: 'harm',
          }
        : { text: `${who} compensates step 1: it cancels order ${order}.`, title: `Order ${order} cancelled` };
    case 'confirmed':
      return ofConfirmation(who, order, compensates);
  }
}

function ofConfirmation(who: ProcessId, order: number, compensates: boolean): Telling {
  const settled = `${who} confirms the order`;
  return {
    text: `Three services have each committed one step, so ${settled}.${compensates ? ' Had a step failed, the earlier ones would be undone.' : ''}`,
    title: `Order ${order} confirmed`,
    weight: 'key',
    phrases: { settled },
  };
}
