/** The sentence of the moment: who pays, who records what, and what the snapshot adds up to. */

import { listOf } from '../../core/base/words.ts';
import {
  type FocusSpec,
  type ProcessId,
  stateIn,
  type Telling,
  type Trace,
  type TraceEvent,
  type World,
} from '../../core/sim/define.ts';
import { account } from './account.ts';
import { damageIn } from './damage.ts';
import { dollars, messageOf, payloadAt, stepAt, stepOf, steps } from './messages.ts';
import { sumText, totalsIn } from './totals.ts';

export function tell(event: TraceEvent, world: () => World, _: unknown, past: Trace): Telling | undefined {
  if (event.kind === 'send' || event.kind === 'receive') return ofMessage(event, past);
  if (event.kind === 'lost') return ofLoss(event.id, past);
  const who = event.process ?? '';
  const step = stepOf(event);
  switch (step?.name) {
    case 'record': {
      const now = `${who} records ${dollars(step.detail.balance)}`;
      return {
        text: ofRecord(who, step.detail.snapshot, step.detail.balance, world(), senderOfCause(past, event.id)),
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
    : { text: `${who} receives ${amount} from ${event.from}.`, weight: 'detail' };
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
    weight: past.at(event - 1) === past.at(event) ? 'detail' : 'turn',
    focus: { sends: [send] },
  };
}

function ofSum(world: World, past: Trace, snapshot: number): Telling {
  const totals = totalsIn(world, snapshot);
  const total = totals.inAccounts + totals.inChannels;
  const isRight = total === totals.money;
  const { lost, doubled } = damageIn(past);
  const isIntact = lost + doubled === 0;
  const never =
    isRight && isIntact && isOnlyPossible(past, snapshot)
      ? ' The bank was never in this state, but it could have been.'
      : '';
  return {
    text: `${never ? '' : 'Every marker has arrived. '}The snapshot has ${sumText(totals)}${isRight && isIntact ? ': all the money' : ''}.${never}`,
    title: `The sum is ${dollars(total)}`,
    weight: isRight ? 'key' : 'harm',
    phrases: isRight
      ? { settled: `${dollars(totals.inChannels)} in transit` }
      : { fault: `${dollars(total)}, not ${dollars(totals.money)}` },
    focus: crossing(past, snapshot, isRight ? 'settled' : 'fault'),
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

/** The cut is consistent, but a payment event outside it came earlier than one inside it. */
function isOnlyPossible(trace: Trace, snapshot: number): boolean {
  const { records, isPast } = cutOf(trace, snapshot);
  let firstOutside = Infinity;
  let lastInside = 0;
  for (let id = records[0] ?? 0; id < (records.at(-1) ?? 0); id += 1) {
    if (!['send', 'receive'].includes(trace.kind(id)) || trace.word(id) !== 'Payment') continue;
    if (!isPast(id)) firstOutside = Math.min(firstOutside, trace.at(id));
    else if (trace.kind(id) === 'receive' && !isPast(trace.cause(id))) return false;
    else lastInside = trace.at(id);
  }
  return firstOutside < lastInside;
}

/** The payments that were sent on one side of the cut and received on the other. */
export function crossing(trace: Trace, snapshot: number, tone: 'settled' | 'fault'): FocusSpec {
  const { records, isPast } = cutOf(trace, snapshot);
  const payments = new Set<string>();
  for (let id = records[0] ?? 0; id < trace.length; id += 1)
    if (trace.kind(id) === 'receive' && isPast(id) !== isPast(trace.cause(id)))
      payments.add(paymentKey(trace.extra(trace.cause(id)), trace.lanes[trace.from(id)]));
  const query = {
    type: 'Payment',
    where: (payload: unknown, from: ProcessId) => payments.has(paymentKey(payload, from)),
  };
  const markers = { type: 'Marker', where: (marker: { readonly snapshot: number }) => marker.snapshot === snapshot };
  // Notes without words keep the whole cut in view.
  const notes = records.map((event) => ({ event, words: '', tone }));
  return { notes, chain: 0, effects: false, also: [markers, query], key: 'Payment', [tone]: query };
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
  const begins = from === undefined ? 'starts a snapshot' : `gets a first marker, from ${from}`;
  const outgoing = state?.setup.outgoing ?? [];
  const receivers =
    state?.setup.options.channels === 'all' ? 'markers to the others' : `a marker to ${listOf(outgoing)}`;
  const sends = outgoing.length === 0 ? 'and has no outgoing channel' : `and sends ${receivers}`;
  const markers = state?.unsent.includes(snapshot) ? 'but sends no markers yet' : sends;
  return `${who} ${begins}. ${who} records ${dollars(balance)} ${markers}.`;
}
