/** Lamport clocks in an exam: the timestamps of each process. */

import { type ClockEvent, type ClockState, clockModel, eventsAt } from '../../common/stamped-exam-model.ts';
import * as strings from './strings.ts';

export type LamportState = ClockState<number>;

export const model = clockModel<number>('lamport', (state) => [
  {
    columns: [{ title: strings.timestamps }],
    rows: state.processes.map((name) => ({
      name,
      cells: [
        eventsAt(state, name)
          .map(({ value }) => value)
          .join(', ') || '–',
      ],
    })),
  },
]);

/** The events at which a clock skips a number. Only a receive event can do that. */
export function jumpsIn(state: LamportState): readonly ClockEvent<number>[] {
  return state.processes.flatMap((id) =>
    eventsAt(state, id).filter(({ value }, place, all) => value > (all[place - 1]?.value ?? 0) + 1),
  );
}
