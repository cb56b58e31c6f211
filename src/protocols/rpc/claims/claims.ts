/** What a caller may rely on: one effect a payment at most, no answer without its effect. */
import { bilingual } from '#language';
import type { Claim, EventId, Step, TraceEvent } from '../../toolkit.ts';
import { broken, PersistentMap, situationAt } from '../../toolkit.ts';
import { brokerOf } from '../algorithm/cast.ts';
import { steps } from '../algorithm/messages.ts';
import * as strings from '../strings.ts';

type Events = PersistentMap<EventId>;

const KEYS = 'Vitillo 2022, §5.7 (idempotency); Kleppmann 2017, ch. 12 (operation identifiers)';

/** `C1 payment 3` of a step about a payment; the client's own steps leave its name out. */
export function paymentOf(event: Extract<TraceEvent, { kind: 'step' }>): string {
  return `${event.detail.client ?? event.process}/${event.detail.request}`;
}

export const oneEffect: Claim<Events, Step<typeof steps, 'book'>> = {
  id: 'one-effect',
  claim: 'Each payment is booked at most once, however often it is sent.',
  source: KEYS,
  on: ['book'],
  start: PersistentMap.empty(),
  observe(booked, _world, step) {
    const payment = paymentOf(step);
    const before = booked.get(payment);
    if (before === undefined) return [booked.set(payment, step.id), undefined];
    const { account, amount, receipt } = step.detail;
    const message = bilingual(strings.bookedAgain, payment, account, amount, receipt);
    return [booked, broken([before, step.id], message)];
  },
};

/** Payments that are booked, or kept by the broker where there is one. */
export const answeredMeansBooked: Claim<Events, Step<typeof steps, 'book' | 'keep' | 'answered'>> = {
  id: 'answered-means-booked',
  claim: 'A client gets a reply only when its payment is booked, or stored by the broker.',
  source: 'Vitillo 2022, ch. 5; Kleppmann 2017, ch. 11',
  on: ['book', 'keep', 'answered'],
  start: PersistentMap.empty(),
  observe(done, world, step) {
    const payment = paymentOf(step);
    if (step.name !== 'answered') return [done.set(payment, step.id), undefined];
    if (done.get(payment) !== undefined) return [done, undefined];
    const text = brokerOf(world.processes) === undefined ? strings.notInLedger : strings.notWithBroker;
    return [done, broken([step.id], bilingual(text, payment))];
  },
};

/** A copy is recognised by its key. */
export const recognised = situationAt(steps, 'repeat', {
  id: 'recognised',
  title: 'A retry is recognised by its key and not booked again',
});
