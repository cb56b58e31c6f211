/** The moments of a stream: what the link has done to an item. */

import { say } from '#say';
import { hasJustResumed } from '../../common/recent-history.ts';
import type { AtEvent, AtStep, FocusSpec, Telling, Trace } from '../../toolkit.ts';
import { joined, narration } from '../../toolkit.ts';
import { type Accepted, isForged, type messages, type steps, stepsIn } from '../algorithm/messages.ts';
import { itemsInView } from '../figures/scene.ts';
import * as strings from '../strings.ts';
import { copiesIn, lastCrashOfSender } from './work.ts';

export const tell = narration<typeof messages, typeof steps>({
  steps: { accept: ofAccept },
  events: { lost: ofLoss },
});

function ofAccept(at: AtStep<Accepted>): Telling | undefined {
  const { who, past, detail } = at;
  const { number, from, previous } = detail;
  if (isForged(detail)) {
    const text = strings.acceptsForged(who, from);
    return { text, title: strings.fakeAccepted, weight: 'harm', focus: forgeryFocus(from) };
  }
  if (isForged({ number: previous })) return undefined;
  if (isRenumbered(past))
    return { text: strings.countsAnew(from, who, number), title: strings.itemArrives(number), weight: 'key' };
  const fateOf = (item: number) => itemsInView(past).find((one) => one.number === item)?.fate;
  // A reliable link keeps the order, so an older item is a copy.
  if (number === previous || (past.streams && number < previous)) return ofDuplicate(at);
  if (number < previous) return { text: strings.arrivesLate(number, previous, who), title: strings.outOfOrder };
  if (previous > 0 && number > previous + 1 && ['lost', 'under way', 'missing'].includes(fateOf(number - 1) ?? ''))
    return { text: strings.leavesHole(who, number, previous), title: strings.gap };
  return ofNextItem(at);
}

/** Items that arrive in one instant are told together, at the first. */
function ofNextItem({ who, event, past, detail }: AtStep<Accepted>): Telling | undefined {
  const { number, from, previous } = detail;
  const resent = (item: number) =>
    itemsInView(past).some((one) => one.number === item && one.isResent) && strings.wasResent(item);
  const before = stepsIn('accept', past, { latest: 2 }).at(-2);
  if (before?.at === event.at) {
    const first = stepsIn('accept', past, { since: event.at }).find(({ at }) => at === event.at) ?? before;
    const isAfterRestart = first.detail.previous === 0 && past.steps('accept', 0, first.id).length > 0;
    if (!past.streams || first.detail.number >= number || isAfterRestart || hasJustResumed(past, who)) return undefined;
    const text = joined([resent(first.detail.number), strings.fillsHole(first.detail.number, who, number)]);
    const focus = { chain: 0, sends: [past.cause(past.cause(first.id))] };
    return { text, title: strings.gapFilled, weight: 'key', focus };
  }
  const title = strings.itemArrives(number);
  if (previous === 0 && before)
    return { text: joined([strings.resumes(who, number), resent(number)]), title, weight: 'key' };
  return { text: strings.acceptsFirst(who, number, from), title, weight: previous === 0 ? 'turn' : 'detail' };
}

/** The fake, beside the last real item. */
function forgeryFocus(sender: string): FocusSpec {
  const real = { type: 'Item', from: sender };
  return { also: [real], settled: real, fault: { type: 'Item', where: isForged } };
}

/** Whether the sender lost its disk between sending the last two accepted items. */
function isRenumbered(past: Trace): boolean {
  const [before = 0, last = 0] = stepsIn('accept', past, { latest: 2 }).map(({ id }) => past.cause(past.cause(id)));
  return past
    .landmarks(before, last)
    .some((id) => past.kind(id) === 'restart' && past.lane(id) === 0 && past.word(id) === 'wiped');
}

function ofDuplicate({ who, past, detail: { number, from } }: AtStep<Accepted>): Telling {
  const duplicate = { title: strings.duplicate, weight: past.streams ? 'harm' : 'key' } as const;
  const lost = itemsInView(past).findLast(({ fate }) => fate === 'lost');
  if (lost === undefined) return { ...duplicate, text: strings.arrivesTwice(number, who) };
  const where = (item: { readonly number: number }) => item.number === lost.number;
  const focus = { also: [{ type: 'Item', from, where }] };
  return {
    ...duplicate,
    text: strings.losesAndDuplicates(
      say`<fault>${strings.wasLost(lost.number)}</fault>`,
      say`<now>${strings.comesTwice(number)}</now>`,
    ),
    focus,
  };
}

function ofLoss({ event: { id, reason }, world, scenario, past }: AtEvent<'lost'>): Telling | undefined {
  const [sender = '', receiver = ''] = scenario.processes;
  const send = past.cause(id);
  if (send < 0 || reason === 'crashed' || reason === 'cut') return undefined;
  if (reason === 'refused') {
    const text = strings.refusesForged(past.lanes[past.lane(send)] ?? '', sender, receiver);
    return { text, title: strings.fakeRefused, weight: 'key', focus: forgeryFocus(sender) };
  }
  // The loss of one of two copies changes nothing.
  const item = itemsInView(past).find((one) => one.send === send && (one.fate === 'lost' || one.fate === 'missing'));
  if (item === undefined || copiesIn(world()).some((copy) => copy.send === send)) return undefined;
  const isAwaited = past.streams && send > lastCrashOfSender(past);
  return { text: (isAwaited ? strings.lostForNow : strings.lostForGood)(item.number), title: strings.itemLost };
}
