/** Logical clocks as an exam tells them: each step is one event. */

import * as strings from '#strings/practice-logical-clocks.ts';
import type {
  ClockKind,
  ClockValue,
  EventId,
  ExamAction,
  ExamModel,
  HeldRun,
  ProcessId,
  StampDetail,
  TakenStep,
} from '../toolkit.ts';
import { clockText, vocabularyOf } from '../toolkit.ts';
import { leadsTo, recentStamps, type StampedEvent, sentBy } from './stamped-events.ts';

export interface ClockEvent<Value extends ClockValue> extends StampedEvent<Value> {
  /** Counts the events of all processes, from 1. */
  readonly number: number;
  /** The numbers of the events that happened before it. */
  readonly past: readonly number[];
  /** Of a send event whose message is under way: the action that receives it. */
  readonly receipt: string | undefined;
}

export interface ClockState<Value extends ClockValue> {
  readonly processes: readonly ProcessId[];
  readonly events: readonly ClockEvent<Value>[];
}

const told = {
  stamp: (who: ProcessId, { before, received, value }: StampDetail) =>
    received === undefined
      ? strings.counts(who, clockText(before), clockText(value))
      : strings.merges(who, clockText(before), clockText(received), clockText(value)),
};
const { stepOf } = vocabularyOf({}, told);

export function clockModel<Value extends ClockValue>(
  clock: ClockKind,
  show: ExamModel<ClockState<Value>>['show'],
): ExamModel<ClockState<Value>> {
  return {
    start: () => `${clock} processes=3\nset chatter=false`,
    situation: () => (clock === 'lamport' ? strings.lamportSituation : strings.vectorSituation),
    note: strings.conventions,
    arrows: { Message: 'solid' },
    actions: (run, taken) => [...run.scenario.processes.flatMap((id) => ownEvents(run, id, taken)), ...receipts(run)],
    read: (run) => ({ processes: run.scenario.processes, events: eventsIn(run) }),
    show,
    tell(event) {
      const step = stepOf(event);
      return step && told.stamp(step.process, step.detail);
    },
  };
}

export function eventsAt<Value extends ClockValue>({ events }: ClockState<Value>, id: ProcessId) {
  return events.filter(({ process }) => process === id);
}

function eventsIn<Value extends ClockValue>(run: HeldRun): readonly ClockEvent<Value>[] {
  const { trace } = run;
  const stamps = stampsIn<Value>(run);
  const sends = sendsIn(run);
  const arrived = stamps.map(({ event }) => sentBy(trace, event));
  return stamps.map((one, place) => ({
    ...one,
    number: place + 1,
    past: stamps.slice(0, place).flatMap(({ event }, index) => (leadsTo(trace, event, one.event) ? index + 1 : [])),
    receipt: one.of === 'send' && !arrived.includes(one.event) ? `receive m${sends.indexOf(one.event) + 1}` : undefined,
  }));
}

function stampsIn<Value extends ClockValue>({ trace }: HeldRun): readonly StampedEvent<Value>[] {
  return recentStamps<Value>(trace, trace.length, trace.length).toReversed();
}

function sendsIn(run: HeldRun): readonly EventId[] {
  return stampsIn(run).flatMap(({ of, event }) => (of === 'send' ? event : []));
}

/** More messages under way would crowd the diagram. */
const MAX_UNDER_WAY = 3;

function ownEvents(run: HeldRun, by: ProcessId, taken: readonly TakenStep[]): readonly ExamAction[] {
  const local: ExamAction = {
    id: `local ${by}`,
    title: strings.local(by),
    by,
    weight: 0.4,
    play() {
      run.trigger(by, 'local');
      return strings.sentence(strings.local(by));
    },
  };
  // A process that sends right after its last event makes long causal chains.
  const eagerness = taken.at(-1)?.by === by ? 1.5 : 0.6;
  const send = (to: ProcessId): ExamAction => ({
    id: `send ${by} ${to}`,
    title: strings.send(by, to),
    by,
    weight: run.waiting().length < MAX_UNDER_WAY ? eagerness : 0,
    play() {
      run.trigger(by, `to${to}`);
      return strings.sends(by, `m${sendsIn(run).length}`, to);
    },
  });
  return [local, ...run.scenario.processes.filter((to) => to !== by).map(send)];
}

/** Newer messages are likelier, so that they overtake older ones. */
function receipts(run: HeldRun): readonly ExamAction[] {
  const sends = sendsIn(run);
  return run.waiting().map(({ message, send, to }, place) => {
    const name = `m${sends.filter((event) => event < send).length}`;
    const title = strings.receive(to, name);
    return {
      id: `receive ${name}`,
      title,
      by: to,
      weight: 3 + 4 * place,
      play() {
        run.move({ kind: 'deliver', message });
        return strings.sentence(title);
      },
    };
  });
}
