/** The moments of a stream: what the link has done to an item. */

import { joined } from '../../../core/base/words.ts';
import type { FocusSpec, Scenario, Telling, Trace, TraceEvent, World } from '../../../core/sim/define.ts';
import { stateIn } from '../../../core/sim/define.ts';
import { hasJustResumed } from '../../common/past-events.ts';
import { FORGED_FROM, payloadAt, stepOf, stepsIn } from '../algorithm/messages.ts';
import { linkProcess } from '../algorithm/process.ts';
import { itemsInView } from '../figures/scene.ts';
import * as strings from '../strings.ts';
import { lastCrashOfSender } from './work.ts';

/** Accepted items that are searched for one that seems to be missing. */
const RECENT = 100;

export function tell(event: TraceEvent, world: () => World, scenario: Scenario, past: Trace): Telling | undefined {
  if (event.kind === 'lost') return ofLoss(event, world, scenario, past);
  const step = stepOf(event);
  if (step?.name !== 'accept') return undefined;
  const { process, detail } = step;
  const { number, from, previous } = detail;
  if (number >= FORGED_FROM)
    return {
      text: strings.acceptsForged(process, from),
      title: strings.fakeAccepted,
      weight: 'harm',
      focus: forgeryFocus(from),
    };
  if (previous >= FORGED_FROM) return undefined;
  if (isRenumbered(past))
    return { text: strings.countsAnew(from, process, number), title: strings.itemArrives(number), weight: 'key' };
  const copies = stepsIn('accept', past, { latest: RECENT }).filter((one) => one.detail.number === number);
  // A reliable link without its duplicate filter repeats items that are older than the last.
  if (number === previous || (past.streams && number < previous && copies.length > 1))
    return ofDuplicate(number, from, process, past);
  if (number < previous) return { text: strings.arrivesLate(number, previous, process), title: strings.outOfOrder };
  const lacks = (item: number) =>
    stepsIn('accept', past, { latest: RECENT }).every((one) => one.detail.number !== item);
  if (previous > 0 && number > previous + 1 && lacks(number - 1))
    return { text: strings.leavesHole(process, number, previous), title: strings.gap };
  if (previous === 0 && stepsIn('accept', past, { latest: 2 }).length > 1)
    return {
      text: joined([strings.resumes(process, number), ofResending(number, past)]),
      title: strings.itemArrives(number),
      weight: 'key',
    };
  // The world is the one after all that happens at this time.
  const last = past.streams ? (stateIn(linkProcess, world(), process)?.last ?? 0) : 0;
  const isFirstOfInstant = stepsIn('accept', past, { latest: 2 }).at(-2)?.at !== event.at;
  if (!isFirstOfInstant) return undefined;
  if (last > number && last < FORGED_FROM && !hasJustResumed(past, event.process)) {
    return {
      text: joined([ofResending(number, past), strings.fillsHole(number, process, last)]),
      title: strings.gapFilled,
      weight: 'key',
    };
  }
  return {
    text: strings.acceptsFirst(process, number, from),
    title: strings.itemArrives(number),
    weight: previous === 0 ? 'turn' : 'detail',
  };
}

function ofResending(number: number, past: Trace): string {
  return itemsInView(past).some((item) => item.number === number && item.isResent) ? strings.wasResent(number) : '';
}

/** The fake, beside the last real item. */
function forgeryFocus(sender: string): FocusSpec {
  const isForged = ({ number }: { readonly number: number }) => number >= FORGED_FROM;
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

function ofDuplicate(number: number, sender: string, receiver: string, past: Trace): Telling {
  const told: Telling = {
    text: strings.arrivesTwice(number, receiver),
    title: strings.duplicate,
    weight: past.streams ? 'harm' : 'key',
  };
  const lost = itemsInView(past).findLast(({ fate }) => fate === 'lost');
  if (lost === undefined) return told;
  const phrases = { fault: strings.wasLost(lost.number), now: strings.comesTwice(number) };
  const where = (item: { readonly number: number }) => item.number === lost.number;
  return {
    ...told,
    text: strings.losesAndDuplicates(phrases.fault, phrases.now),
    phrases,
    focus: { also: [{ type: 'Item', from: sender, where }] },
  };
}

function ofLoss(
  { id, reason }: Extract<TraceEvent, { kind: 'lost' }>,
  world: () => World,
  { processes, flaws }: Scenario,
  past: Trace,
): Telling | undefined {
  const [sender = '', receiver = ''] = processes;
  const send = past.cause(id);
  const number = send < 0 ? undefined : payloadAt('Item', past, send)?.number;
  if (number === undefined) return undefined;
  const from = past.lanes[past.lane(send)] ?? '';
  if (reason === 'refused')
    return {
      text: strings.refusesForged(from, sender, receiver),
      title: strings.fakeRefused,
      weight: 'key',
      focus: forgeryFocus(sender),
    };
  if (from !== sender || reason === 'crashed' || reason === 'cut') return undefined;
  // The loss of a second copy changes nothing.
  const fate = itemsInView(past).find((item) => item.send === send)?.fate;
  if (fate !== 'lost' && fate !== 'missing') return undefined;
  const copies = [...world().flights, ...world().processes.flatMap(({ inbox }) => inbox)];
  if (copies.some((copy) => copy.send === send)) return undefined;
  const isRepeated = past.streams && send > lastCrashOfSender(past) && !flaws.includes('no-retransmission');
  return { text: (isRepeated ? strings.lostForNow : strings.lostForGood)(number), title: strings.itemLost };
}
