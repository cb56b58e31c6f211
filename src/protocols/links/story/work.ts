/** What a link is for: the items of the sender keep reaching the receiver. */

import { type Delivery, deliveries, type Fate } from '../../common/deliveries.ts';
import type { EventId, Flight, Measure, ProcessId, RunSoFar, Tally, Trace, Wait, Work, World } from '../../toolkit.ts';
import { countMeasure, eventsOfKind, harmMeasure, recurringJobs, timeText } from '../../toolkit.ts';
import { isForged, stepsIn } from '../algorithm/messages.ts';
import * as strings from '../strings.ts';

const RECEIVED: readonly Fate[] = ['delivered', 'late', 'doubled'];

export function work(world: World, run: RunSoFar): readonly Work[] {
  const { scenario, trace } = run;
  const [, receiver = ''] = scenario.processes;
  const items = itemsOf(world, run);
  const times = stepsIn('accept', trace).flatMap(({ at, detail }) => (isForged(detail) ? [] : at));
  const last = times.at(-1);
  const tell = ({ waiting }: Tally) => {
    if (last === undefined) return strings.gotNothing(receiver);
    if (waiting === 0) return strings.hasItems(receiver, countOf(items, ...RECEIVED), items.length);
    return strings.gotNothingSince(receiver, timeText(last));
  };
  return [{ id: 'items', isOngoing: true, jobs: recurringJobs(times, receiver), tell, wait: strings.longestWait }];
}

export function measures(world: World, run: RunSoFar): readonly Measure[] {
  const items = itemsOf(world, run);
  const received = countOf(items, ...RECEIVED);
  return [
    harmMeasure('forged', strings.forgedCount, fakesIn(run.trace)),
    harmMeasure('lost', strings.lostCount, countOf(items, 'lost')),
    harmMeasure('misdelivered', strings.wrongCount, countOf(items, 'doubled', 'late')),
    countMeasure('received', strings.receivedCount, received, {
      tolerance: received / 10,
      kind: 'slower',
      isLessWorse: true,
    }),
  ];
}

export function waitsFor(process: ProcessId, world: World, run: RunSoFar): Wait | undefined {
  const [sender = '', receiver] = run.scenario.processes;
  if (process !== receiver) return undefined;
  const awaited =
    run.trace.streams && itemsOf(world, run).find(({ fate }) => fate === 'missing' || fate === 'under way');
  return { text: awaited ? strings.awaitsItem(process, awaited.number) : strings.awaitsNext(process), needs: [sender] };
}

/** All items of the sender. Those that its crash has left undelivered are lost, once no copy is under way. */
export function itemsOf(world: World, { scenario, trace }: RunSoFar): readonly Delivery[] {
  const [sender = '', receiver = ''] = scenario.processes;
  const crash = lastCrashOfSender(trace);
  const copies = copiesIn(world);
  const underWay = new Set(copies.map(({ send }) => send));
  const items = deliveries(trace, sender, receiver, Infinity).map(
    (item): Delivery => (item.fate === 'lost' && underWay.has(item.send) ? { ...item, fate: 'under way' } : item),
  );
  if (copies.some(({ from, send }) => from === sender && send < crash)) return items;
  return items.map((item) => (item.send < crash && !RECEIVED.includes(item.fate) ? { ...item, fate: 'lost' } : item));
}

/** On a link, or waiting for a paused process. */
export function copiesIn({ flights, processes }: World): readonly Flight[] {
  return [...flights, ...processes.flatMap(({ inbox }) => inbox)];
}

/** -1 if it has not crashed. */
export function lastCrashOfSender(trace: Trace): EventId {
  return eventsOfKind(trace, 'crash').findLast((id) => trace.lane(id) === 0) ?? -1;
}

export function countOf(items: readonly Delivery[], ...fates: readonly Fate[]): number {
  return items.filter(({ fate }) => fates.includes(fate)).length;
}

export function fakesIn(trace: Trace): number {
  return stepsIn('accept', trace).filter(({ detail }) => isForged(detail)).length;
}
