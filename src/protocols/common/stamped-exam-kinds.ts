/** The exam questions that Lamport clocks and vector clocks share. */

import * as strings from '#strings/practice-logical-clocks.ts';
import { type ClockValue, type ExamChange, type ExamKind, type ExamModel, exam, type Rule } from '../toolkit.ts';
import { restartAction } from './exam-actions.ts';
import type { ClockState } from './stamped-exam-model.ts';

/** The event that the others are compared with. It is in the middle, so that it has a past and a future. */
const PIVOT = 7;

/** `merges` rates how much thought the receive events of a run take. */
export function paperTimestamps<Value extends ClockValue>(
  model: ExamModel<ClockState<Value>>,
  takes: 'number' | 'list',
  rules: readonly Rule[],
  merges: (state: ClockState<Value>) => number,
): ExamKind {
  return exam<ClockState<Value>>({
    form: 'paper',
    id: 'paper-timestamps',
    title: strings.paperTitle,
    asks: strings.paperAsks(PIVOT),
    model: {
      ...model,
      show: (state) => [
        {
          columns: [{ title: strings.timestamp, takes }],
          rows: receivesIn(state).map(({ number, value }) => ({ name: strings.event(number), cells: [value] })),
        },
        {
          columns: [{ title: '', takes: 'set' }],
          rows: [{ name: strings.concurrentWith(PIVOT), cells: [concurrentIn(state)] }],
        },
      ],
    },
    steps: [12, 13],
    rules,
    columnRules: {
      [strings.timestamp]: takes === 'number' ? strings.numberRule : strings.vectorRule,
      '': strings.concurrentRule,
    },
    explain({ events }) {
      const before = events.filter(({ number }) => events[PIVOT - 1]?.past.includes(number));
      const after = events.filter(({ past }) => past.includes(PIVOT));
      const numbers = (some: typeof events) => `[${some.map(({ number }) => number).join(', ')}]`;
      return strings.pastAndFuture(PIVOT, numbers(before), numbers(after));
    },
    interest(state) {
      const concurrent = concurrentIn(state) ?? [];
      const isMixed = concurrent.some((one) => one < PIVOT) && concurrent.some((one) => one > PIVOT);
      const isFull = receivesIn(state).length >= 5 && state.events.at(-1)?.of === 'receive';
      const senders = new Set(receivesIn(state).map(({ from }) => from));
      const affected = new Set(state.events.filter(({ past }) => past.includes(PIVOT)).map(({ process }) => process));
      return isMixed && isFull && senders.size > 1 ? merges(state) * affected.size : 0;
    },
  });
}

export function safeChange<Value extends ClockValue>(
  model: ExamModel<ClockState<Value>>,
  claims: readonly string[],
  changes: readonly ExamChange[],
): ExamKind {
  return exam<ClockState<Value>>({
    form: 'safe',
    id: 'safe-change',
    title: strings.safeTitle,
    claims,
    model: {
      ...model,
      note: strings.safeNote,
      actions: (run, taken) => [
        ...model.actions(run, taken),
        ...run.scenario.processes.map((id) => restartAction(run, id)),
      ],
    },
    changes,
  });
}

function receivesIn({ events }: ClockState<ClockValue>) {
  return events.filter(({ of }) => of === 'receive');
}

function concurrentIn({ events }: ClockState<ClockValue>): readonly number[] | undefined {
  const pivot = events[PIVOT - 1];
  return (
    pivot &&
    events
      .filter((one) => one !== pivot && !one.past.includes(PIVOT) && !pivot.past.includes(one.number))
      .map(({ number }) => number)
  );
}
