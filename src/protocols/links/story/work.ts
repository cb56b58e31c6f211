/** What a link is for: the items of the sender keep reaching the receiver. */

import { joined, timeText } from '../../../core/base/words.ts';
import {
  type EndedRun,
  type EventId,
  eventsOfKind,
  type Measure,
  type OutcomeTelling,
  type ProcessId,
  type RunSoFar,
  recurringJobs,
  type Tally,
  type Trace,
  type Wait,
  type Work,
  type World,
} from '../../../core/sim/define.ts';
import { type Delivery, deliveries, type Fate } from '../../common/deliveries.ts';
import { FORGED_FROM, stepsIn } from '../algorithm/messages.ts';
import { itemsInView } from '../figures/scene.ts';
import * as strings from '../strings.ts';

/** With an item missing for longer, µs, the run has not shown that the link catches up. */
const OVERDUE = 1_000_000;
const RECEIVED: readonly Fate[] = ['delivered', 'late', 'doubled'];

export function work(world: World, run: EndedRun): readonly Work[] {
  const { scenario, trace } = run;
  const [, receiver = ''] = scenario.processes;
  const items = itemsOf(world, run);
  const accepted = stepsIn('accept', trace).filter(({ detail }) => detail.number < FORGED_FROM);
  const jobs = recurringJobs(
    accepted.map(({ at }) => at),
    receiver,
  );
  const last = accepted.at(-1);
  const tell = ({ waiting }: Tally) => {
    if (last === undefined) return strings.gotNothing(receiver);
    if (waiting === 0) return strings.hasItems(receiver, countOf(items, ...RECEIVED), items.length);
    return strings.gotNothingSince(receiver, timeText(last.at));
  };
  return [{ id: 'items', isOngoing: true, jobs, tell, wait: strings.longestWait }];
}

export function outcome(world: World, run: EndedRun): OutcomeTelling | undefined {
  const { trace, scenario, verdicts } = run;
  if (verdicts.some(({ holds }) => holds === false)) return blockedStream(run);
  const [sender = '', receiver = ''] = scenario.processes;
  if (fakesIn(trace) > 0) return { result: 'harm', text: strings.wasDeceived(receiver) };
  const items = itemsOf(world, run);
  const lost = countOf(items, 'lost');
  if (trace.streams && lost > 0) return { result: 'harm', text: strings.forgottenEnd(sender, lost) };
  if (lost + countOf(items, 'doubled', 'late') > 0) {
    const isOutage = eventsOfKind(trace, 'lost').some(
      (id) => trace.from(id) === 0 && ['crashed', 'cut'].includes(trace.word(id)),
    );
    const tell = isOutage ? strings.outageEnd : strings.fairLossEnd;
    return trace.streams
      ? undefined
      : { result: 'harm', text: tell(items.length, lost, countOf(items, 'doubled'), countOf(items, 'late')) };
  }
  const received = countOf(items, 'delivered');
  if (received === 0) return { result: 'open', text: strings.gotNothing(receiver) };
  const text = strings.inOrderEnd(receiver, received, items.length);
  const isBehind = items.some(({ fate, send }) => fate === 'missing' && world.at - trace.at(send) > OVERDUE);
  return { result: isBehind ? 'open' : 'fine', text, safe: text };
}

function blockedStream({ trace, scenario }: EndedRun): OutcomeTelling | undefined {
  const items = itemsInView(trace);
  const hole = items.find(({ fate }) => fate === 'missing');
  if (!hole || !scenario.flaws.includes('no-retransmission') || countOf(items, 'held') === 0) return undefined;
  const fault = strings.lostForGood(hole.number);
  const text = joined([fault, strings.staysBlocked(scenario.processes[1] ?? '')]);
  return { result: 'harm', text, phrases: { fault }, focus: { sends: [hole.send] }, isKey: true };
}

export function measures(world: World, run: EndedRun): readonly Measure[] {
  const items = itemsOf(world, run);
  const harm = (name: string, value: number): Measure => ({ name, text: String(value), cost: { value, kind: 'harm' } });
  const received = countOf(items, ...RECEIVED);
  return [
    harm(strings.forgedCount, fakesIn(run.trace)),
    harm(strings.lostCount, countOf(items, 'lost')),
    harm(strings.wrongCount, countOf(items, 'doubled', 'late')),
    {
      name: strings.receivedCount,
      text: String(received),
      cost: { value: -received, tolerance: received / 10, kind: 'slower' },
    },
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
function itemsOf(world: World, { scenario, trace }: RunSoFar): readonly Delivery[] {
  const [sender = '', receiver = ''] = scenario.processes;
  const crash = lastCrashOfSender(trace);
  const copies = [...world.flights, ...world.processes.flatMap(({ inbox }) => inbox)];
  const underWay = new Set(copies.map(({ send }) => send));
  const items = deliveries(trace, sender, receiver, Infinity).map(
    (item): Delivery => (item.fate === 'lost' && underWay.has(item.send) ? { ...item, fate: 'under way' } : item),
  );
  if (copies.some(({ from, send }) => from === sender && send < crash)) return items;
  return items.map((item) => (item.send < crash && !RECEIVED.includes(item.fate) ? { ...item, fate: 'lost' } : item));
}

/** -1 if it has not crashed. */
export function lastCrashOfSender(trace: Trace): EventId {
  return eventsOfKind(trace, 'crash').findLast((id) => trace.lane(id) === 0) ?? -1;
}

function countOf(items: readonly Delivery[], ...fates: readonly Fate[]): number {
  return items.filter(({ fate }) => fates.includes(fate)).length;
}

function fakesIn(trace: Trace): number {
  return stepsIn('accept', trace).filter(({ detail }) => detail.number >= FORGED_FROM).length;
}
