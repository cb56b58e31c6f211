/** The sentence of the moment: who pays, who records what, and what the snapshot adds up to. */
import { say, type Words } from '#say';
import type { AtArrival, AtEvent, AtStep, EventNote, Telling, Trace } from '../../toolkit.ts';
import { eventsOfKind, listOf, narration, stateIn } from '../../toolkit.ts';
import { account, finishes, isInTransit, markerDelay, markersIn } from '../algorithm/account.ts';
import {
  dollars,
  lastReceived,
  lastStep,
  type messages,
  type OfSnapshot,
  type Payment,
  payloadAt,
  type Recorded,
  steps,
} from '../algorithm/messages.ts';
import { crossing, cutOf, markerSender } from './cut.ts';
import { damageIn } from './damage.ts';
import { sumText, type Totals, totalsIn } from './totals.ts';

/** The timeline shows each account's part of the snapshot. */
const rows = ['recorded'];

export const tell = narration<typeof messages, typeof steps>({
  steps: {
    record: ofRecord,
    'in-transit'({ who, detail: { from, amount } }) {
      const text = say`<now>${dollars(amount)} from ${from}</now> arrives before that channel’s marker. ${who} records it as in transit.`;
      return { text, title: `${dollars(amount)} in transit`, weight: 'key', focus: { rows } };
    },
    finish: ofFinish,
    'no-channel': ({ who, detail }) => ({ text: say`${steps['no-channel'](who, detail)}.`, title: 'No channel' }),
    'cannot-afford': ({ who, detail }) => ({
      text: say`${steps['cannot-afford'](who, detail)}.`,
      title: `${who} cannot pay`,
      why: 'Its balance is too low.',
    }),
  },
  arrivals: {
    Marker: ofMarker,
    Payment: ofCredit,
  },
  events: { send: ofPayment },
});

function ofMarker({ who, from, payload, world }: AtArrival<OfSnapshot>): Telling {
  const state = stateIn(account, world(), who);
  const part = state?.recording.find(({ snapshot }) => snapshot === payload.snapshot);
  const goesOn = state && part && isInTransit(state, { marked: true, markers: markersIn(state, part) });
  const then = goesOn ? say`but goes on recording` : say`and records nothing more on`;
  return { text: say`${who} gets the marker of ${from}, ${then} that channel.`, despite: [finishes], weight: 'detail' };
}

function ofPayment({ who, event, past }: AtEvent<'send'>): Telling | undefined {
  const payment = payloadAt('Payment', past, event.id);
  if (payment === undefined) return undefined;
  const now = dollars(payment.amount);
  const text = say`${who} pays ${event.to} <now>${now}</now>. Until it arrives, this money is in no account.`;
  return { text, title: `${who} pays ${now}` };
}

function ofCredit({ who, from, payload, event, past }: AtArrival<Payment>): Telling {
  const amount = dollars(payload.amount);
  const send = past.cause(event.id);
  if (lastReceived('Payment', past.prefix(event.id), (one) => one.send === send)) {
    const text = say`${who} receives the same ${amount} from ${from} again, and credits it again.`;
    return { text, title: 'Credited twice', weight: 'harm' };
  }
  const record = lastStep('record', past.prefix(send), ({ process }) => process === from);
  const own = lastStep('record', past, (one) => one.process === who && one.detail.snapshot === record?.detail.snapshot);
  if (record === undefined || own !== undefined)
    return { text: say`${who} receives ${amount} from ${from}.`, weight: 'detail', despite: [isInTransit] };
  const fault = say`${amount} arrives before the marker`;
  return {
    text: say`${from} <now>recorded ${dollars(record.detail.balance)}</now> and then paid. The <fault>${fault}</fault>, so it is also in the balance that ${who} has yet to record.`,
    title: 'Ahead of the marker',
    weight: 'harm',
    focus: {
      also: [{ type: 'Marker', from, to: who, since: record.at }],
      fault: { type: 'Payment', from, to: who, until: past.at(send) },
      notes: [{ event: record.id, words: '', tone: 'now' }],
    },
  };
}

function ofRecord({ who, detail: { snapshot, balance }, event, past, world, decided }: AtStep<Recorded>): Telling {
  const from = markerSender(past, event.id);
  const name = snapshot === 1 ? say`a snapshot` : say`snapshot ${snapshot}`;
  const { outgoing = [], options } = stateIn(account, world(), who)?.setup ?? {};
  const receivers = options?.channels === 'all' ? say`markers to the others` : say`a marker to ${listOf(outgoing)}`;
  const sends = outgoing.length === 0 ? say`and has no outgoing channel` : say`and sends ${receivers}`;
  const markers = (decided(markerDelay)?.result ?? 0) > 0 ? say`but sends no markers yet` : sends;
  const now = say`${who} records ${dollars(balance)}`;
  const other = lastStep('record', past, ({ process, at }) => process !== who && at === event.at);
  const also = other ? say` ${other.process} records ${dollars(other.detail.balance)} at the same time.` : '';
  const text = say`${who} ${from ? say`gets a first marker, from ${from}` : say`starts ${name}`}. <now>${now}</now> ${markers}.${also}`;
  return {
    text,
    title: now,
    despite: [markerDelay, finishes],
    weight: 'key',
    focus: { chain: 1, rows },
  };
}

function ofFinish({ who, detail: { snapshot }, past, world }: AtStep<OfSnapshot>): Telling {
  const totals = totalsIn(world(), snapshot);
  if (!totals.isFinished) {
    const text = say`${who} has a marker from every channel, and stops recording.`;
    return { text, title: `${who} is done`, focus: { chain: 1, counted: { type: 'Marker' }, rows }, rule: finishes };
  }
  const total = totals.inAccounts + totals.inChannels;
  const sum = {
    plain: say`The snapshot has ${sumText(totals)}.`,
    title: `${snapshot === 1 ? 'The sum' : `Sum ${snapshot}`} is ${dollars(total)}`,
    focus: { ...crossing(past, totals), rows },
  };
  if (total !== totals.money) {
    const text = say`${whyWrong(past, snapshot)}The snapshot has ${sumText(totals)}.`;
    return { ...sum, text, weight: 'harm', despite: [markerDelay, finishes] };
  }
  const { lost, doubled } = damageIn(past);
  const isIntact = lost + doubled === 0;
  const initiators = cutOf(past, snapshot).records.flatMap(({ id, process }) =>
    markerSender(past, id) ? [] : process,
  );
  const start =
    initiators.length > 1
      ? say`${listOf(initiators)} each started the snapshot, yet there is one cut.`
      : say`Every marker has arrived.`;
  return {
    ...sum,
    text: say`${start} The snapshot has ${sumText(totals)}${isIntact ? ': all the money' : ''}.`,
    assumes: [isInTransit, finishes],
    weight: 'key',
    ...(isIntact && ofPossibleState(past, totals)),
  };
}

function whyWrong(trace: Trace, snapshot: number): Words {
  const { across, isBefore } = cutOf(trace, snapshot);
  if (across.some(isBefore)) return say`A payment arrived ahead of the marker, so it counts twice. `;
  const isRecorded = lastStep('in-transit', trace, ({ detail }) => detail.snapshot === snapshot);
  return across.length > 0 && !isRecorded ? say`Money was in transit across the cut, and nobody recorded it. ` : '';
}

/** While the accounts record, just two pay: the first after it has recorded, and the second before. */
function ofPossibleState(trace: Trace, totals: Totals): Telling | undefined {
  const { records, isBefore } = cutOf(trace, totals.snapshot);
  const [early, late, ...others] = [...eventsOfKind(trace, 'send'), ...eventsOfKind(trace, 'receive')].filter(
    (id) => trace.word(id) === 'Payment' && id > (records[0]?.id ?? 0) && id < (records.at(-1)?.id ?? 0),
  );
  if (early === undefined || late === undefined || others.length > 0 || trace.kind(late) !== 'send') return undefined;
  if (isBefore(early) || !isBefore(late) || trace.at(early) === trace.at(late)) return undefined;
  const [first, second] = [early, late].map((send) => {
    const record = records.find(({ id }) => trace.lane(id) === trace.lane(send));
    const amount = payloadAt('Payment', trace, send)?.amount ?? 0;
    const after = (record?.detail.balance ?? 0) - (isBefore(send) ? 0 : amount);
    return { process: record?.process, before: dollars(after + amount), after: dollars(after) };
  });
  if (first === undefined || second === undefined) return undefined;
  const now = `${first.process} ${first.before}, ${second.process} ${second.after}`;
  const fault = say`${first.process} was down to ${first.after}`;
  const settled = say`${second.process} paid`;
  const focus = crossing(trace, totals);
  const payment = { type: 'Payment', from: first.process, since: trace.at(early), until: trace.at(early) };
  const notes: readonly EventNote[] = [
    { event: early, words: `${first.before} → ${first.after}`, tone: 'fault' },
    { event: late, words: `${second.before} → ${second.after}`, tone: 'settled' },
    ...(focus.notes ?? []),
  ];
  return {
    text: say`The snapshot says <now>${now}</now>. While they recorded, the bank was never in this state: <fault>${fault}</fault> before <settled>${settled}</settled>. Yet the sum is right.`,
    focus: { ...focus, rows, notes, also: [payment, ...(focus.also ?? [])], fault: payment },
  };
}
