/** The cut of a snapshot in the trace: where the accounts recorded, and which payments cross it. */
import { say, type Words } from '#say';
import type { EventId, EventNote, FocusSpec, FoundStep, ProcessId, Trace } from '../../toolkit.ts';
import { eventsOfKind } from '../../toolkit.ts';
import { type Account, partOf } from '../algorithm/account.ts';
import { dollars, lastStep, type Payment, payloadAt, type Recorded, stepsIn } from '../algorithm/messages.ts';
import type { Totals } from './totals.ts';

interface Cut {
  readonly records: readonly FoundStep<Recorded>[];
  /** The arrivals of the payments that were sent on one side of the cut and received on the other. */
  readonly across: readonly EventId[];
  isBefore(event: EventId): boolean;
}

export function cutOf(trace: Trace, snapshot: number): Cut {
  const records = stepsIn('record', trace).filter(({ detail }) => detail.snapshot === snapshot);
  const isBefore = (event: EventId) => records.some(({ id }) => trace.lane(id) === trace.lane(event) && event < id);
  const across = eventsOfKind(trace, 'receive').filter(
    (id) => trace.word(id) === 'Payment' && isBefore(id) !== isBefore(trace.cause(id)),
  );
  return { records, across, isBefore };
}

/** The sender of the marker that caused this `record` step; undefined at an initiator. */
export function markerSender(trace: Trace, step: EventId): ProcessId | undefined {
  const cause = trace.cause(step);
  return trace.kind(cause) === 'receive' ? trace.lanes[trace.from(cause)] : undefined;
}

/** The cut with its sum, the markers that made it, and the payments that cross it. */
export function crossing(trace: Trace, { snapshot, inAccounts, inChannels, money }: Totals): FocusSpec {
  const total = inAccounts + inChannels;
  const tone = total === money ? 'settled' : 'fault';
  const { records, across } = cutOf(trace, snapshot);
  const payments = across.map((id) => `${trace.lanes[trace.from(id)]} ${payloadAt('Payment', trace, id)?.number}`);
  const query = {
    type: 'Payment',
    where: (one: Payment, from: ProcessId) => payments.includes(`${from} ${one.number}`),
  };
  const sends = records.filter(({ id }) => markerSender(trace, id)).map(({ id }) => trace.cause(trace.cause(id)));
  const notes = records.map(({ id }): EventNote => ({ event: id, words: '', tone: 'now' }));
  const end = lastStep('finish', trace, ({ detail }) => detail.snapshot === snapshot);
  const words =
    total === money
      ? `${dollars(inAccounts)} + ${dollars(inChannels)} = ${dollars(money)}`
      : `sum ${dollars(total)}, not ${dollars(money)}`;
  if (end) notes.push({ event: end.id, words, tone });
  return { notes, sends, chain: 0, effects: false, also: [query], key: 'Payment', [tone]: query };
}

/** A channel whose record is not what crossed the cut on it. Two such errors can cancel out in the sum. */
export function tellWrongChannel(trace: Trace, accounts: readonly Account[], snapshot: number): Words | undefined {
  const { isBefore } = cutOf(trace, snapshot);
  const owed = new Map<string, number>();
  for (const id of [...eventsOfKind(trace, 'send'), ...eventsOfKind(trace, 'receive')].filter(isBefore)) {
    const send = trace.kind(id) === 'send' ? id : trace.cause(id);
    const channel = `${trace.lanes[trace.lane(send)]} to ${trace.lanes[trace.to(send)]}`;
    const amount = payloadAt('Payment', trace, send)?.amount ?? 0;
    owed.set(channel, (owed.get(channel) ?? 0) + (id === send ? amount : -amount));
  }
  for (const state of accounts)
    for (const [from, recorded] of Object.entries(partOf(state, snapshot)?.channels ?? {})) {
      const channel = `${from} to ${state.setup.id}`;
      const real = owed.get(channel) ?? 0;
      if (recorded < real) return say`It has ${dollars(recorded)} in transit from ${channel}, not ${dollars(real)}.`;
    }
  return undefined;
}
