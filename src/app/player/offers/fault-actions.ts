/** Edits at the playhead that add, move or remove faults on processes, links and messages. */

import * as strings from '#strings/faults.ts';
import type { Fault, ProcessId, TrueTime } from '../../../core/model/scenario.ts';
import { startingAt, without } from '../../../core/sim/staging/lines.ts';
import { plannedTimeOf } from '../../../core/sim/staging/written.ts';
import { addFault, changeFault, removeFault, setModel } from '../../../store/edits.ts';
import type { EditOptions } from '../../../store/session/editing.ts';
import { fittedToModel } from '../../../story/excluded-fault.ts';
import { currentEditTime, editAt } from '../../document/session/edit-at.ts';
import { session } from '../../document/session/session.ts';
import { titleOf } from './fault-title.ts';
import { withFixedProcesses } from './fault-wordings.ts';

export function add(wanted: Fault, options?: EditOptions): void {
  const fault = fittedToModel(wanted, session.getState().simulation.scenario);
  const label = titleOf(session.getState().simulation, fault);
  editAt(plannedTimeOf(fault) ?? 0, addFault(fault), label, options);
}

/** Makes a process act by adding a `trigger` for one of its timers. */
export function promptProcess(process: ProcessId, timer: string, at: number = currentEditTime()): void {
  add({ kind: 'trigger', process, timer, at });
}

/**
 * Replaces a fault. If its start time changes, it keeps its current processes and no longer follows a role or an event.
 */
export function moveFault(index: number, fault: Fault, settled: boolean): void {
  const { simulation } = session.getState();
  const old = simulation.scenario.faults[index];
  const isMoved = old !== undefined && old.at !== fault.at;
  const next = isMoved ? withFixedProcesses(without(fault, 'afterEvent'), simulation.scenario) : fault;
  session.edit(changeFault(index, next), strings.move(titleOf(simulation, next)), { settled });
}

export function moveGst(at: number, settled: boolean): void {
  session.edit(setModel({ gst: at }), strings.gstAt((at / 1_000_000).toFixed(3)), { settled });
}

export function dropFault(index: number): void {
  const fault = session.getState().simulation.scenario.faults[index];
  if (fault === undefined) return;
  session.edit(removeFault(index), strings.remove(titleOf(session.getState().simulation, fault)), { deselects: true });
}

/** The fault keeps its length. A figure shows only the past, so the playhead follows a fault that moves beyond it. */
export function moveFaultTo(index: number, at: TrueTime): void {
  const fault = session.getState().simulation.scenario.faults[index];
  if (fault === undefined || fault.at === at) return;
  if (at > session.getState().cursor) session.seek(at);
  moveFault(index, startingAt(fault, at), true);
}

/** Partitions the network. Clients that are not drawn join the largest side, so that none can reach both sides. */
export function partition(drawn: readonly (readonly ProcessId[])[]): void {
  const { clients } = session.getState().simulation.scenario;
  const hidden = clients.filter((id) => !drawn.flat().includes(id));
  const [largest] = drawn.toSorted((a, b) => b.length - a.length);
  add({
    kind: 'partition',
    at: currentEditTime(),
    groups: drawn.map((side) => (side === largest ? [...side, ...hidden] : side)),
  });
}
