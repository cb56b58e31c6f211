/** Vector clocks in an exam: the vector of each process's latest event. */

import { type ClockState, clockModel, eventsAt } from '../../common/stamped-exam-model.ts';
import { clockText, type ProcessId } from '../../toolkit.ts';
import type { Vector } from '../algorithm/clock.ts';
import * as strings from './strings.ts';

export type VectorState = ClockState<Vector>;

export const model = clockModel<Vector>('vector', (state) => [
  {
    columns: [{ title: strings.latestEvent }],
    rows: state.processes.map((name) => ({ name, cells: [clockText(latestVector(state, name))] })),
  },
]);

export function latestVector(state: VectorState, id: ProcessId): Vector {
  return eventsAt(state, id).at(-1)?.value ?? state.processes.map(() => 0);
}
