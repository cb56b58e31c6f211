/** The story that a Lamport clock and vector clocks share: mostly what faults do to them. */

import { say, type Words } from '#say';
import * as strings from '#strings/common-logical-clocks.ts';
import type {
  AtEvent,
  ClockValue,
  EndedRun,
  Fault,
  Occasion,
  OutcomeTelling,
  ProcessId,
  RunResult,
  Telling,
  Trace,
  Work,
  World,
} from '../toolkit.ts';
import { abridged, clockText, eventsOfKind, harmMeasure, joined, narration, strokeWords } from '../toolkit.ts';
import {
  carriedBy,
  lastStampOf,
  recentStamps,
  type StampedEvent,
  sentBy,
  stampAt,
  stampOfSend,
} from './stamped-events.ts';
import { runningWork } from './upkeep.ts';

/** How many characters of an author's words a moment quotes. */
const QUOTED = { title: 24, text: 40 };

export function clockIn({ processes }: World, lane: number): ClockValue {
  return processes[lane]?.snapshot.context.counter;
}

function isSmaller(one: ClockValue, other: ClockValue): boolean {
  const counters = [other].flat();
  return String(one) !== String(other) && [one].flat().every((counter, place) => counter <= (counters[place] ?? 0));
}

/** The `tell` of a clock: its own sentences for events and for the end of a fault, and those that both clocks share. */
export function clockNarration<Value extends ClockValue>(
  ofStamp: (stamp: StampedEvent<Value>, at: Occasion) => Telling,
  ofFault: (at: AtEvent<'fault'>) => Telling | undefined = () => undefined,
) {
  const stamp = (at: Occasion) => {
    const stamped = stampAt<Value>(at.past, at.event.id);
    const setBack = ofSetBack(stamped, at.past);
    const told = setBack ?? ofStamp(stamped, at);
    const wordsOf = ({ event }: StampedEvent<Value>) => strokeWords({ trace: at.past, scenario: at.scenario }, event);
    const words = wordsOf(stamped);
    const title = words === undefined ? told.title : abridged(words, QUOTED.title);
    const others = actionsBeside(stamped, at.past);
    if (others.length === 0 || ![...others, stamped].some(wordsOf))
      return { ...told, title, text: quoting(words, told.text) };
    // One sentence tells the whole instant, so each event in it needs its own label.
    const own = stamped.of === 'local' && !setBack ? briefly(stamped) : told.text;
    return {
      ...told,
      title,
      text: joined([...others.map((one) => quoting(wordsOf(one), briefly(one))), quoting(words, own)]),
      covers: (fault: Fault) => fault.kind === 'trigger' && others.some(({ process }) => process === fault.process),
    };
  };
  return narration({ steps: { stamp }, events: { lost: ofLoss, restart: ofRestart, fault: ofFault } });
}

/** The local steps and sends that precede a stamp at its instant. */
function actionsBeside<Value extends ClockValue>({ event }: StampedEvent<Value>, past: Trace) {
  return recentStamps<Value>(past, event)
    .filter((one) => one.of !== 'receive' && past.at(one.event) === past.at(event))
    .reverse();
}

function briefly({ process, value, of, to = '' }: StampedEvent<ClockValue>): Words {
  return say`${of === 'send' ? strings.countsSend(process, clockText(value), to) : strings.countsLocal(process, clockText(value))}.`;
}

function quoting(words: string | undefined, text: Words): Words {
  return words === undefined ? text : say`“${abridged(words, QUOTED.text)}”: ${text}`;
}

function ofLoss({ event, world, past }: AtEvent<'lost'>): Telling | undefined {
  // Reliable links send the message again.
  if (past.streams) return undefined;
  const send = stampOfSend(past, past.cause(event.id));
  const { process, to = '' } = send;
  const stamp = clockText(carriedBy(past, past.cause(event.id)));
  const lane = past.to(event.id);
  // A process that is down would not have counted the message anyway.
  if (event.reason !== 'crashed' && world().processes[lane]?.status === 'crashed') return undefined;
  const text =
    event.reason === 'crashed'
      ? strings.lostAtCrashed(say`<fault>${stamp}</fault>`, process, to)
      : strings.lostAndStays(say`<fault>${stamp}</fault>`, process, to, clockText(clockIn(world(), lane)));
  // The loss must not hide an event of the same instant.
  const weight = past.at(event.id - 1) === event.at ? 'detail' : 'turn';
  return {
    text,
    weight,
    title: strings.lostTitle,
    focus: { sends: [past.cause(event.id)] },
  };
}

/** An event whose timestamp is not above the previous one of its process, because a crash took the clock. */
function ofSetBack({ event, process, value, before }: StampedEvent<ClockValue>, past: Trace): Telling | undefined {
  const last = lastStampOf(past.prefix(event), past.lane(event));
  if (last === undefined || String(last.value) === String(before) || isSmaller(last.value, value)) return undefined;
  return {
    text: strings.setBack(process, clockText(value), clockText(last.value)),
    title: strings.countsAgain,
    weight: 'harm',
    focus: {
      notes: [
        { event: last.event, words: strings.beforeCrash, tone: 'now' },
        { event, words: strings.countsAgain, tone: 'fault' },
      ],
    },
  };
}

function ofRestart({ event, world, past }: Occasion): Telling | undefined {
  const lane = past.lane(event.id);
  const last = lastStampOf(past, lane);
  // An event of the same instant has moved the clock on.
  if (last === undefined || world().processes[lane]?.lastEvent !== undefined) return undefined;
  // A changed rule can store more than was counted, which is neither keeping nor forgetting.
  if (isSmaller(last.value, clockIn(world(), lane))) return undefined;
  const now = clockText(clockIn(world(), lane));
  const had = clockText(last.value);
  const text = now === had ? strings.keepsClock(last.process, now) : strings.forgetsClock(last.process, now, had);
  return { text, title: strings.restartTitle(last.process) };
}

/** The events whose timestamp is not above that of a direct cause. */
function misordered(trace: Trace): readonly (StampedEvent<ClockValue> & { readonly cause: ClockValue })[] {
  const latest = new Map<ProcessId, ClockValue>();
  return trace.steps('stamp').flatMap((id) => {
    const stamp = stampAt(trace, id);
    const send = sentBy(trace, id);
    const cause = [latest.get(stamp.process), send === undefined ? undefined : stampAt(trace, send).value].find(
      (one) => one !== undefined && !isSmaller(one, stamp.value),
    );
    latest.set(stamp.process, stamp.value);
    return cause === undefined ? [] : [{ ...stamp, cause }];
  });
}

/** For a wrong order that breaks no claim, as after the loss of a disk. */
export function wrongOrder({ trace, verdicts }: EndedRun): OutcomeTelling | undefined {
  const [first] = verdicts.some(({ holds }) => holds === false) ? [] : misordered(trace);
  return (
    first && {
      result: 'allowed',
      text: strings.wrongOrder(clockText(first.cause), clockText(first.value), first.process),
    }
  );
}

export function work(world: World, { scenario }: EndedRun): readonly Work[] {
  return [runningWork(world, scenario.processes, strings.nobodyCounts)];
}

/** The clocks that faults have hit most come first. */
export function measures(world: World, { scenario, trace }: EndedRun): readonly RunResult[] {
  const lost = eventsOfKind(trace, 'lost');
  const named = scenario.faults.flatMap((fault) =>
    fault.kind !== 'trigger' && 'process' in fault ? [fault.process] : [],
  );
  const clocks = world.processes.map(({ id, lane }) => ({
    name: strings.finalClock(id),
    text: clockText(clockIn(world, lane)),
    hits: named.includes(id) ? trace.length : lost.filter((one) => trace.to(one) === lane).length,
  }));
  const wrong = misordered(trace).length;
  return [harmMeasure('misordered-events', strings.misorderedEvents, wrong), ...clocks.sort((a, b) => b.hits - a.hits)];
}
