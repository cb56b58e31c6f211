/** Edits at the playhead that add, move or remove faults on processes, links and messages. */

import * as strings from '#strings/faults.ts';
import { holdAt, lastMoveAt, STEP, withRoomForMove } from '../../core/hand/play.ts';
import type { Fault, ProcessId, TrueTime } from '../../core/sim/scenario.ts';
import { editMoment } from '../../store/edit-moment.ts';
import { addFault, changeFault, type Edit, removeFault, setModel } from '../../store/edits.ts';
import { fittedToModel } from '../../story/excluded-fault.ts';
import { session } from '../state/session.ts';
import { titleOf } from './fault-title.ts';

/**
 * The time at which an edit at the playhead takes effect, in µs. During a drag it uses the run from before the drag.
 */
export function now(): TrueTime {
  const { simulation, dragBase, cursor } = session.getState();
  const run = dragBase ?? simulation;
  return holdAt(run.scenario, cursor) ? lastMoveAt(run.scenario, cursor) + STEP : editMoment(run, cursor);
}

export function add(wanted: Fault, settled = true): void {
  const fault = fittedToModel(wanted, session.getState().simulation.scenario);
  editAt(fault.at, addFault(fault), titleOf(session.getState().simulation, fault), settled);
}

/**
 * Applies an edit that takes effect at `at`. If `at` is `now()`, the playhead advances to it so that the effect is
 * visible. While the run is held, such an edit becomes the next move.
 */
export function editAt(at: TrueTime, edit: Edit, label: string, settled = true): void {
  const last = at - STEP;
  const isMove = at === now() && holdAt(session.getState().simulation.scenario, last) !== undefined;
  session.edit(isMove ? (scenario) => edit(withRoomForMove(scenario, last, at)) : edit, label, settled);
  const ahead = at - session.getState().cursor;
  if (ahead > 0 && ahead <= 1000) session.seek(at);
}

/** Makes a process act by adding a `trigger` for one of its timers. */
export function prompt(process: ProcessId, timer: string, at: number = now()): void {
  add({ kind: 'trigger', process, timer, at });
}

export function selectedProcess(): ProcessId | undefined {
  const { selection, simulation } = session.getState();
  if (selection?.kind === 'process') return selection.process;
  if (selection?.kind !== 'event') return undefined;
  const lane = simulation.trace.lane(selection.event);
  return lane < 0 ? undefined : simulation.trace.lanes[lane];
}

export function moveFault(index: number, fault: Fault, settled: boolean): void {
  session.edit(changeFault(index, fault), strings.move(titleOf(session.getState().simulation, fault)), settled);
}

export function moveGst(at: number, settled: boolean): void {
  session.edit(setModel({ gst: at }), strings.gstAt((at / 1_000_000).toFixed(3)), settled);
}

export function dropFault(index: number): void {
  const fault = session.getState().simulation.scenario.faults[index];
  if (fault === undefined) return;
  session.select(undefined);
  session.edit(removeFault(index), strings.remove(titleOf(session.getState().simulation, fault)));
}
