/** The moments of a payment: its tries, its booking, its reply, and what a crash forgets. */
import { say } from '#say';
import { wipedAt } from '../../common/past-events.ts';
import type { AtEvent, AtStep, FocusSpec, MessageQuery, Occasion, ProcessId, Telling } from '../../toolkit.ts';
import { eventsOfKind, narration, stateIn, withStatus } from '../../toolkit.ts';
import { broker, heldBy, keepsMessages } from '../algorithm/broker.ts';
import { brokerOf, serverOf } from '../algorithm/cast.ts';
import { client, isWaiting, retries, sendsKey } from '../algorithm/client.ts';
import {
  type Answer,
  type Booked,
  lastReceived,
  lastSent,
  lastStep,
  type messages,
  type Of,
  type Paid,
  type Payment,
  type steps,
  stepsIn,
} from '../algorithm/messages.ts';
import { booksFirst, isCopy, keepsKeys } from '../algorithm/server.ts';
import { totalOf } from '../figures/calls-chart.ts';
import * as strings from '../strings.ts';

/** Bookings that are searched for an earlier one of the same payment. */
const LATEST = 100;
const REPLIES = ['Reply', 'Ack', 'Confirm'];

export const tell = narration<typeof messages, typeof steps>({
  steps: {
    retry: ofRetry,
    book: ofBooking,
    repeat: ofRepeat,
    keep: ({ who, detail }) => ({
      text: strings.tellStored(who, detail.request, detail.client),
      title: strings.storedTitle(detail.request),
    }),
    answered: (at) =>
      brokerOf(at.scenario.processes) === undefined
        ? { ...ofReply(at), assumes: [isCopy], despite: [sendsKey, retries] }
        : ofConfirmation(at),
  },
  events: { crash: ofCrash, lost: ofLoss },
});

function ofRetry(at: AtStep<Pick<Payment, 'request'>>): Telling {
  const { who, event } = at;
  const { request } = at.detail;
  const where = (payment: Payment) => payment.request === request;
  const also = [{ type: ['Request', 'Publish'], from: who, until: event.at - 1, where }];
  const retry = { title: strings.triesAgain(who), focus: { also } };
  const server = crashedAfterDelivery(at, request);
  return server === undefined
    ? { ...retry, text: strings.tellRetry(who, request) }
    : { ...retry, text: strings.tellEndToEnd(request, server, who), weight: 'key' };
}

/** The server, if a reliable link brought it the last try, and it crashed before it replied (Saltzer et al. 1984). */
function crashedAfterDelivery({ who, event, past, scenario }: Occasion, request: number): ProcessId | undefined {
  if (scenario.network.transport === 'datagram') return undefined;
  const before = past.prefix(past.countAt(event.at - 1));
  const sent = lastSent('Request', before, ({ from, payload }) => from === who && payload.request === request);
  const arrival = sent && lastReceived('Request', before, ({ send }) => send === sent.send);
  if (!arrival || lastSent('Reply', before, ({ to, payload }) => to === who && payload.request === request))
    return undefined;
  const hasCrashed = eventsOfKind(before, 'crash').some(
    (id) => before.at(id) > arrival.at && before.lanes[before.lane(id)] === arrival.to,
  );
  return hasCrashed ? arrival.to : undefined;
}

function ofConfirmation({ who, detail, world, scenario: { processes } }: AtStep<Answer>): Telling | undefined {
  const [down] = withStatus(world(), 'crashed', [serverOf(processes)]);
  const [keeper = ''] = withStatus(world(), 'up', processes);
  const state = stateIn(broker, world(), keeper);
  if (down === undefined || state === undefined || heldBy(state) === 0) return undefined;
  return {
    text: strings.tellKept(down, keeper, detail.request),
    title: strings.doneTitle(detail.request),
    weight: 'key',
    focus: { chain: 2, effects: false, settled: { type: 'Confirm', to: who }, context: [{ type: 'Deliver' }] },
  };
}

function ofReply(at: AtStep<Answer>): Telling {
  const { who, event, past, world } = at;
  const { request, receipt } = at.detail;
  const focus = { chain: 1, also: [requestOf(who, request, at)] };
  if (receipt === null && !lastStep('book', past, ({ detail }) => detail.client === who && detail.request === request))
    return { text: strings.tellTooEarly(who, request), title: strings.tooEarly, weight: 'harm', focus };
  const title = strings.doneTitle(request);
  const state = stateIn(client, world(), who);
  if (state && isWaiting(state)) {
    const text = (state.blocks ? strings.tellNextBegins : strings.tellOthersOpen)(who, request);
    const next = { type: 'Request', from: who, since: event.at };
    return { text, title, weight: 'key', focus: { ...focus, also: [...focus.also, next] } };
  }
  const total = totalOf(past)?.text;
  if (total === undefined) return { text: strings.tellAnswered(who, request), title, focus };
  const text = (state?.blocks ? strings.tellInTurn : strings.tellAtOnce)(who, say`<now>${total}</now>`);
  return { text, title: total, weight: 'key', focus };
}

function ofLoss({ event, past, departed }: AtEvent<'lost'>): Telling | undefined {
  if (event.reason !== 'dropped') return undefined;
  const isReply = REPLIES.includes(past.word(past.cause(event.id)));
  const title = isReply ? strings.replyLost : strings.requestLost;
  const waiter = past.lanes[isReply ? past.to(event.id) : past.from(event.id)] ?? '';
  const text = (departed(retries, waiter) ? strings.tellNoRetry : strings.tellLost)(
    say`<fault>${title}</fault>`,
    waiter,
  );
  return { text, title, focus: { chain: 1 } };
}

function ofCrash({ who, world, decided }: Occasion): Telling | undefined {
  if (withStatus(world(), 'crashed', [who]).length === 0) return undefined;
  if (decided(keepsKeys)?.departs) return { text: strings.tellKeysLost(who) };
  const keeper = stateIn(broker, world(), who);
  if (!decided(keepsMessages)?.departs || !keeper || heldBy(keeper) === 0) return undefined;
  return {
    text: strings.tellQueueLost(who),
    weight: 'harm',
    focus: { also: [{ type: 'Publish' }, { type: 'Confirm' }] },
  };
}

function ofBooking(at: AtStep<Booked>): Telling {
  const { who, decided } = at;
  const { account, amount, client: payer, receipt } = at.detail;
  const { wasBooked, focus } = triesOf(at);
  if (!wasBooked)
    return {
      text: strings.tellBooked(who, account, amount, payer, receipt),
      title: strings.bookedTitle(receipt),
      despite: [booksFirst],
      focus,
    };
  const fault = say`<fault>${strings.bookedTwice(account, amount)}</fault>`;
  const text = (decided(isCopy)?.facts.key === null ? strings.tellNoKey : strings.tellKeyForgotten)(who, fault);
  return {
    text,
    title: strings.twiceTitle,
    plain: strings.tellCopyMissed(who, fault),
    weight: 'harm',
    focus,
    rule: isCopy,
  };
}

function ofRepeat(at: AtStep<Paid>): Telling {
  const text = strings.tellRepeat(
    say`<now>${strings.sameKey}</now>`,
    at.who,
    say`<settled>${strings.booksOnce}</settled>`,
  );
  const focus = { ...triesOf(at).focus, effectsOnTimeline: true };
  return { text, title: strings.keyKnown, weight: 'key', focus, rule: isCopy };
}

/** Whether the payment was booked before, and the messages of both tries. */
function triesOf(at: AtStep<Paid>): { readonly wasBooked: boolean; readonly focus: FocusSpec } {
  const { who, event, scenario, past } = at;
  const { client: payer, request } = at.detail;
  const wipe = Math.max(...[who, payer].map((id) => wipedAt({ scenario, trace: past }, id)));
  const first = stepsIn('book', past, { events: event.id, latest: LATEST }).find(
    (one) => one.at >= wipe && one.detail.client === payer && one.detail.request === request,
  );
  const asked = requestOf(payer, request, at);
  const focus = { chain: 0, also: [asked], key: String(asked.type) };
  if (first === undefined) return { wasBooked: false, focus };
  const reply = { type: REPLIES, from: who, since: first.at, until: first.at };
  // The reply to a retry is left to the next moment: four labels do not fit on one link.
  return { wasBooked: true, focus: { ...focus, effects: false, also: [{ ...asked, until: first.at }, reply, asked] } };
}

/** The message that brings a payment to the server. */
function requestOf(payer: ProcessId, request: number, { scenario }: Occasion): MessageQuery {
  if (brokerOf(scenario.processes) === undefined)
    return { type: 'Request', from: payer, where: (payment: Payment) => payment.request === request };
  const where = (one: Of<'Deliver'>['payload']) => one.client === payer && one.payment.request === request;
  return { type: 'Deliver', where };
}
