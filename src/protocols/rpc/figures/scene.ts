/** Clients with their payment and its key, the server with its ledger and the keys that it knows, and a broker between. */

import { comingMessages } from '../../common/coming-messages.ts';
import type { Card, Cell, EventId, ProcessState, RunSoFar, Scene, Trace, World } from '../../toolkit.ts';
import { cardsOf, colored, eventsOfKind, stateOf, statesIn } from '../../toolkit.ts';
import { type Broker, broker, brokerStorage, keepsMessages } from '../algorithm/broker.ts';
import { isBroker, serverOf } from '../algorithm/cast.ts';
import { type Client, client, keyOf, openPayments, retries, sendsKey } from '../algorithm/client.ts';
import { lastSent, lastStep, messageAt, type Payment, stepsIn } from '../algorithm/messages.ts';
import { type Entry, keepsKeys, type Server, server, serverStorage } from '../algorithm/server.ts';
import * as strings from '../strings.ts';

/** Entries of the ledger, and messages of the broker, that are looked at. */
const LATEST = 100;

export function scene(world: World, { scenario: { processes, clients }, trace }: RunSoFar): Scene {
  const brokers = processes.filter(isBroker);
  return {
    layout:
      brokers.length === 0 ? { columns: [clients, processes] } : { rows: [clients, [...brokers, serverOf(processes)]] },
    cards: cardsOf(world, (process) => {
      const { snapshot } = process;
      const [payer, keeper, books] = [stateOf(client, snapshot), stateOf(broker, snapshot), stateOf(server, snapshot)];
      if (payer !== undefined) return payerCard(payer, process, world, trace);
      if (keeper !== undefined) return brokerCard(keeper, process, world, trace);
      return books === undefined
        ? {}
        : serverCard(
            books,
            process,
            trace,
            statesIn(client, world).every((one) => sendsKey(one)),
          );
    }),
  };
}

/** Short enough to stand between a request and its retry. */
export function sceneCaption(send: EventId, { trace }: RunSoFar): string | undefined {
  const message = messageAt(trace, send);
  return message?.type === 'Reply' && message.payload.receipt !== null
    ? strings.receiptFor(message.payload.receipt)
    : undefined;
}

/** A payment has the colour of its key. */
function paymentCell(key: string, { account, amount }: Pick<Payment, 'account' | 'amount'>): Cell {
  return { text: `${account} ${amount}`, color: key };
}

function payerCard(state: Client, { id, status }: ProcessState, world: World, trace: Trace): Card {
  const open = status === 'crashed' ? [] : openPayments(state.open).slice(-LATEST);
  const answer = open.length > 0 ? undefined : lastStep('answered', trace, ({ process }) => process === id);
  const sent =
    answer && lastSent(state.verb, trace, (one) => one.from === id && one.payload.request === answer.detail.request);
  const payments = sent ? [sent.payload] : open;
  const rows = [
    { label: strings.pays, cells: payments.map((one) => paymentCell(keyOf(id, one.request), one)) },
    sendsKey(state)
      ? { label: strings.uniqueKey, cells: payments.flatMap(({ key }) => colored(key)) }
      : { label: strings.uniqueKey, value: strings.none },
    {
      label: strings.reply,
      value: open.length > 0 ? strings.noneYet : answer && (state.verb === 'Publish' ? strings.stored : strings.paid),
    },
  ];
  const [books] = statesIn(server, world);
  if (open.length > 0) return { role: strings.waits, tone: 'seeking', rows, note: waitingNote(state, world, trace) };
  const isBooked = ({ client: payer, request }: Entry) => payer === id && request === answer?.detail.request;
  const isEarly = answer?.detail.receipt === null && state.verb === 'Request';
  if (isEarly && books !== undefined && !latestEntries(books).some(isBooked))
    return { role: '', tone: 'fault', rows, note: strings.believesPaid };
  return { role: '', tone: 'following', rows };
}

function waitingNote(state: Client, world: World, trace: Trace): string | undefined {
  const { id, open, queue } = state;
  const [retry] = stepsIn('retry', trace, { process: id, latest: 1 });
  const retried = retry && open.get(String(retry.detail.request));
  if (retried) return retried.key === null ? strings.retriesWithoutKey : strings.retriesWithKey;
  const isQuiet =
    [...comingMessages(world), ...world.undelivered, ...world.processes.flatMap(({ timers }) => timers)].length === 0;
  if (isQuiet && world.processes.every(({ status }) => status !== 'paused') && !retries(state))
    return strings.waitsForEver;
  return queue.length > 0 ? strings.mustWait(queue.length) : undefined;
}

function latestEntries({ ledger }: Server): readonly Entry[] {
  return ledger.slice(Math.max(0, ledger.length - LATEST));
}

function serverCard(state: Server, { status, lane }: ProcessState, trace: Trace, hasKeys: boolean): Card {
  const entries = latestEntries(state);
  const keys = entries.map(({ client: payer, request }) => keyOf(payer, request));
  const known = (status === 'crashed' ? serverStorage(state) : state).keys;
  // A key that was booked again had been forgotten.
  const keyCell = (key: string, index: number): Cell =>
    known.get(key) === undefined || keys.lastIndexOf(key) > index
      ? { text: key, style: 'struck' }
      : { text: key, color: key };
  const cells = entries.map((entry, index) => paymentCell(keys[index] ?? '', entry));
  const crash = eventsOfKind(trace, 'crash').findLast((id) => trace.lane(id) === lane) ?? -1;
  const older = entries.length - stepsIn('book', trace, { latest: LATEST }).filter(({ id }) => id > crash).length;
  const marks = hasKeys && older > 0 ? { [strings.crash]: older } : undefined;
  const rows = [
    { label: strings.ledger, cells, stable: true },
    { label: strings.keysSeen, cells: hasKeys ? keys.map(keyCell) : [], marks, stable: keepsKeys(state) },
  ];
  const role = state.jobs.size > 0 ? strings.works : '';
  const twice = entries.findLast((_, index) => keys.indexOf(keys[index] ?? '') < index);
  if (twice !== undefined) return { role, tone: 'fault', rows, note: strings.bookedTwice(twice.account, twice.amount) };
  const repeat = lastStep('repeat', trace);
  const key = repeat && keyOf(repeat.detail.client, repeat.detail.request);
  if (!key || known.get(key) === undefined || repeat.id < (lastStep('book', trace)?.id ?? 0)) return { role, rows };
  return { role, tone: 'leading', rows, note: strings.knowsKey(key) };
}

function brokerCard(state: Broker, { status }: ProcessState, world: World, trace: Trace): Card {
  const { messages, taken } = status === 'crashed' ? brokerStorage(state) : state;
  const consumed = lastStep('taken', trace)?.detail.number ?? 0;
  const first = Math.max(consumed, messages.length - LATEST);
  const cells = messages.slice(first).map(({ client: payer, payment }, index): Cell => {
    const cell = paymentCell(keyOf(payer, payment.request), payment);
    return first + index < taken ? { text: cell.text, style: 'struck' } : cell;
  });
  const rows = [{ label: strings.queue, cells, stable: keepsMessages(state) }];
  if (taken > consumed) return { role: '', tone: 'fault', rows, note: strings.lostInCrash(taken - consumed) };
  const isDown = world.processes.some((one) => one.id === state.consumer && one.status !== 'up');
  if (cells.length === 0) return { role: '', rows };
  const delivery = lastSent('Deliver', trace);
  const isRepeated = lastSent('Deliver', trace.prefix(delivery?.send ?? 0))?.payload.number === taken + 1;
  const again = isRepeated ? strings.deliversAgain : undefined;
  return { role: '', rows, note: isDown ? strings.keepsUntil(state.consumer) : again };
}
