/** The sentence of the moment: who pays, who records what, and what the snapshot adds up to. */

import { listOf } from '../../../core/base/words.ts';
import {
  eventsOfKind,
  type FocusSpec,
  type ProcessId,
  stateIn,
  type Telling,
  type Trace,
  type TraceEvent,
  type World,
} from '../../../core/sim/define.ts';
import type { EventNote } from '../../../core/sim/protocol/telling.ts';
import { account } from '../algorithm/account.ts';
import { dollars, messageOf, payloadAt, stepAt, stepOf, steps, stepsIn } from '../algorithm/messages.ts';
import { damageIn } from './damage.ts';
import { sumText, type Totals, totalsIn } from './totals.ts';

export function tell(event: TraceEvent, world: () => World, _: unknown, past: Trace): Telling | undefined {
  if (event.kind === 'send' || event.kind === 'receive') return ofMessage(event, past);
  if (event.kind === 'lost') return ofLoss(event.id, past);
  const who = event.process ?? '';
  const step = stepOf(event);
  switch (step?.name) {
    case 'record': {
      const now = `${who} records ${dollars(step.detail.balance)}`;
      const others = stepsIn('record', past, { since: event.at }).filter(
        ({ process, at }) => process !== who && at === event.at,
      );
      const also =
        others.length > 1
          ? []
          : others.map(({ process, detail }) => ` ${process} records ${dollars(detail.balance)} at the same time.`);
      return {
        text:
          ofRecord(who, step.detail.snapshot, step.detail.balance, world(), senderOfCause(past, event.id)) +
          also.join(''),
        title: now,
        weight: 'key',
        phrases: { now },
        focus: { chain: 1 },
      };
    }
    case 'in-transit': {
      const now = `${dollars(step.detail.amount)} from ${step.detail.from}`;
      const text = `${now} arrives before that channel’s marker. ${who} records it as in transit.`;
      return { text, title: `${dollars(step.detail.amount)} in transit`, weight: 'key', phrases: { now } };
    }
    case 'finish':
      return totalsIn(world(), step.detail.snapshot).isFinished
        ? ofSum(world(), past, step.detail.snapshot)
        : {
            text: `${who} has a marker from every channel, and stops recording.`,
            title: `${who} is done`,
            focus: { chain: 1, counted: { type: 'Marker' } },
          };
    case 'no-channel':
      return { text: `${steps[step.name](who, step.detail)}.`, title: 'No channel' };
    case 'cannot-afford':
      return { text: `${steps[step.name](who, step.detail)}.`, title: `${who} cannot pay` };
    default:
      return undefined;
  }
}

function ofMessage(event: Extract<TraceEvent, { kind: 'send' | 'receive' }>, past: Trace): Telling | undefined {
  const who = event.process;
  const message = messageOf(event);
  if (event.kind === 'receive' && hasArrivedBefore(past, event.id))
    return message?.type === 'Payment'
      ? {
          text: `${who} receives the same ${dollars(message.payload.amount)} from ${event.from} again, and credits it again.`,
          title: 'Credited twice',
          weight: 'harm',
        }
      : { text: `${who} gets the same marker of ${event.from} again.`, title: 'A second copy' };
  if (message?.type !== 'Payment')
    return event.kind === 'receive'
      ? { text: `${who} gets the marker of ${event.from} and stops recording that channel.`, weight: 'detail' }
      : undefined;
  const amount = dollars(message.payload.amount);
  return event.kind === 'send'
    ? {
        text: `${who} pays ${event.to} ${amount}. Until it arrives, this money is in no account.`,
        title: `${who} pays ${amount}`,
        phrases: { now: amount },
      }
    : (ofEarlyPayment(event, amount, past) ?? {
        text: `${who} receives ${amount} from ${event.from}.`,
        weight: 'detail',
      });
}

/** A payment that left after its sender recorded, and arrives before its receiver does. */
function ofEarlyPayment(
  { id, process = '', from }: Extract<TraceEvent, { kind: 'receive' }>,
  amount: string,
  past: Trace,
): Telling | undefined {
  const [record] = stepsIn('record', past, { process: from, events: past.cause(id), latest: 1 });
  if (
    record === undefined ||
    stepsIn('record', past, { process }).some(({ detail }) => detail.snapshot === record.detail.snapshot)
  )
    return undefined;
  const fault = `${amount} arrives before the marker`;
  return {
    text: `${from} recorded ${dollars(record.detail.balance)} and then paid. The ${fault}, so it is also in the balance that ${process} has yet to record.`,
    title: 'Ahead of the marker',
    weight: 'harm',
    phrases: { now: `recorded ${dollars(record.detail.balance)}`, fault },
    focus: {
      also: [{ type: 'Marker', from, to: process, since: record.at }],
      fault: { type: 'Payment', from, to: process, until: past.at(past.cause(id)) },
      notes: [{ event: record.id, words: '', tone: 'now' }],
    },
  };
}

function hasArrivedBefore(past: Trace, event: number): boolean {
  const send = past.cause(event);
  for (let id = past.next('receive', send, event); id < event; id = past.next('receive', id + 1, event))
    if (past.cause(id) === send) return true;
  return false;
}

function senderOfCause(past: Trace, step: number): ProcessId | undefined {
  const cause = past.cause(step);
  return past.kind(cause) === 'receive' ? past.lanes[past.from(cause)] : undefined;
}

function ofLoss(event: number, past: Trace): Telling | undefined {
  if (past.streams || past.copy(event) > 1 || hasArrivedBefore(past, event)) return undefined;
  const send = past.cause(event);
  const payment = payloadAt('Payment', past, send);
  const to = past.lanes[past.to(send)];
  const why = past.word(event) === 'crashed' ? `, because ${to} is down` : '';
  return {
    text: `The ${payment ? `payment of ${dollars(payment.amount)}` : 'marker'} from ${past.lanes[past.from(send)]} to ${to} is lost${why}.${payment ? ' The money has already left its account.' : ' The algorithm does not resend it.'}`,
    title: `A ${payment ? 'payment' : 'marker'} is lost`,
    weight: past.at(event - 1) === past.at(event) ? 'detail' : payment ? 'turn' : 'harm',
    focus: { sends: [send] },
  };
}

function ofSum(world: World, past: Trace, snapshot: number): Telling {
  const totals = totalsIn(world, snapshot);
  const total = totals.inAccounts + totals.inChannels;
  const isRight = total === totals.money;
  const { lost, doubled } = damageIn(past);
  const isIntact = lost + doubled === 0;
  const never = isRight && isIntact ? ofPossibleState(past, totals) : undefined;
  const initiators = stepsIn('record', past).filter(
    ({ id, detail }) => detail.snapshot === snapshot && !senderOfCause(past, id),
  );
  const start =
    initiators.length > 1
      ? `${listOf(initiators.map(({ process }) => process))} each started the snapshot, yet there is one cut. `
      : 'Every marker has arrived. ';
  const cause = isRight ? start : whyWrong(past, snapshot);
  return {
    text: `${cause}The snapshot has ${sumText(totals)}${isRight && isIntact ? ': all the money' : ''}.`,
    title: `${snapshot === 1 ? 'The sum' : `Sum ${snapshot}`} is ${dollars(total)}`,
    weight: isRight ? 'key' : 'harm',
    phrases: isRight
      ? { settled: `${dollars(totals.inChannels)} in transit` }
      : { fault: `${dollars(total)}, not ${dollars(totals.money)}` },
    focus: crossing(past, totals),
    ...never,
  };
}

/** The steps at which the accounts recorded, and whether an event is before them. */
function cutOf(trace: Trace, snapshot: number): { records: readonly number[]; isPast(id: number): boolean } {
  const records = trace.steps('record').filter((id) => {
    const step = stepAt(trace, id);
    return step?.name === 'record' && step.detail.snapshot === snapshot;
  });
  const isPast = (id: number) => records.some((record) => trace.lane(record) === trace.lane(id) && id < record);
  return { records, isPast };
}

/** While the accounts record, just two pay: the first after it has recorded, and the second before. */
function ofPossibleState(trace: Trace, totals: Totals): Telling | undefined {
  const { records, isPast } = cutOf(trace, totals.snapshot);
  const [early, late, ...others] = [...eventsOfKind(trace, 'send'), ...eventsOfKind(trace, 'receive')].filter(
    (id) => trace.word(id) === 'Payment' && id > (records[0] ?? 0) && id < (records.at(-1) ?? 0),
  );
  if (early === undefined || late === undefined || others.length > 0 || trace.kind(late) !== 'send') return undefined;
  if (isPast(early) || !isPast(late) || trace.at(early) === trace.at(late)) return undefined;
  const [first, second] = [early, late].map((send) => {
    const process = trace.lanes[trace.lane(send)] ?? '';
    const recorded = stepsIn('record', trace, { process }).findLast(({ id }) => records.includes(id));
    const amount = payloadAt('Payment', trace, send)?.amount ?? 0;
    const after = (recorded?.detail.balance ?? 0) - (isPast(send) ? 0 : amount);
    return { process, before: dollars(after + amount), after: dollars(after) };
  });
  if (first === undefined || second === undefined) return undefined;
  const now = `${first.process} ${first.before}, ${second.process} ${second.after}`;
  const fault = `${first.process} was down to ${first.after}`;
  const settled = `${second.process} paid`;
  const focus = crossing(trace, totals);
  const payment = { type: 'Payment', from: first.process, since: trace.at(early), until: trace.at(early) };
  const notes: readonly EventNote[] = [
    { event: early, words: `${first.before} → ${first.after}`, tone: 'fault' },
    { event: late, words: `${second.before} → ${second.after}`, tone: 'settled' },
    ...(focus.notes ?? []),
  ];
  return {
    text: `The snapshot says ${now}. While they recorded, the bank was never in this state: ${fault} before ${settled}. Yet the sum is right.`,
    phrases: { now, fault, settled },
    focus: { ...focus, notes, also: [payment, ...(focus.also ?? [])], fault: payment },
  };
}

/** The arrivals of the payments that were sent on one side of the cut and received on the other. */
function acrossCut(trace: Trace, snapshot: number): readonly number[] {
  const { isPast } = cutOf(trace, snapshot);
  return eventsOfKind(trace, 'receive').filter(
    (id) => trace.word(id) === 'Payment' && isPast(id) !== isPast(trace.cause(id)),
  );
}

function whyWrong(trace: Trace, snapshot: number): string {
  const { lost, doubled } = damageIn(trace);
  const across = acrossCut(trace, snapshot);
  const isRecorded = stepsIn('in-transit', trace).some(({ detail }) => detail.snapshot === snapshot);
  if (across.some(cutOf(trace, snapshot).isPast)) return 'A payment arrived ahead of the marker, so it counts twice. ';
  if (across.length > 0 && !isRecorded) return 'Money was in transit across the cut, and nobody recorded it. ';
  if (lost > 0) return `${dollars(lost)} was lost on the way. `;
  return doubled > 0 ? `${dollars(doubled)} was credited twice. ` : '';
}

/** The cut with its sum, the markers that made it, and the payments that cross it. */
export function crossing(trace: Trace, totals: Totals): FocusSpec {
  const { snapshot, inAccounts, inChannels, money } = totals;
  const tone = inAccounts + inChannels === money ? 'settled' : 'fault';
  const { records } = cutOf(trace, snapshot);
  const lost = tone === 'fault' && !trace.streams ? eventsOfKind(trace, 'lost') : [];
  const payments = new Set(
    [...acrossCut(trace, snapshot), ...lost].map((id) =>
      paymentKey(trace.extra(trace.cause(id)), trace.lanes[trace.from(id)]),
    ),
  );
  const query = {
    type: 'Payment',
    where: (payload: unknown, from: ProcessId) => payments.has(paymentKey(payload, from)),
  };
  const sends = records.filter((id) => senderOfCause(trace, id)).map((id) => trace.cause(trace.cause(id)));
  const notes = records.map((event): EventNote => ({ event, words: '', tone: 'now' }));
  const end = stepsIn('finish', trace).findLast(({ detail }) => detail.snapshot === snapshot);
  if (end)
    notes.push({
      event: end.id,
      words:
        tone === 'fault'
          ? `sum ${dollars(inAccounts + inChannels)}, not ${dollars(money)}`
          : `${dollars(inAccounts)} + ${dollars(inChannels)} = ${dollars(money)}`,
      tone,
    });
  return { notes, sends, chain: 0, effects: false, also: [query], key: 'Payment', [tone]: query };
}

/** Payments of two senders can have the same payload. */
function paymentKey(payload: unknown, sender: ProcessId | undefined): string {
  return JSON.stringify([sender, payload]);
}

function ofRecord(
  who: ProcessId,
  snapshot: number,
  balance: number,
  world: World,
  from: ProcessId | undefined,
): string {
  const state = stateIn(account, world, who);
  const begins =
    from === undefined
      ? `starts ${snapshot === 1 ? 'a snapshot' : `snapshot ${snapshot}`}`
      : `gets a first marker, from ${from}`;
  const outgoing = state?.setup.outgoing ?? [];
  const receivers =
    state?.setup.options.channels === 'all' ? 'markers to the others' : `a marker to ${listOf(outgoing)}`;
  const sends = outgoing.length === 0 ? 'and has no outgoing channel' : `and sends ${receivers}`;
  const markers = state?.unsent.includes(snapshot) ? 'but sends no markers yet' : sends;
  return `${who} ${begins}. ${who} records ${dollars(balance)} ${markers}.`;
}
