/** Edits at the playhead that add, move or remove faults on processes, links and messages. */

import * as strings from '#strings/faults.ts';
import type { Fault, ProcessId, TrueTime } from '../../../core/model/scenario.ts';
import { aimedAt } from '../../../core/sim/engine/script.ts';
import { startingAt } from '../../../core/sim/staging/lines.ts';
import { dueOf } from '../../../core/sim/staging/written.ts';
import { addFault, changeFault, removeFault, setModel } from '../../../store/edits.ts';
import { stageMovedFault } from '../../../store/stage-edit.ts';
import { fittedToModel } from '../../../story/excluded-fault.ts';
import { withNames } from '../../../story/names.ts';
import { editAt, now, stageAt } from '../../document/session/edit-at.ts';
import { session } from '../../document/session/session.ts';
import { titleOf } from './fault-title.ts';

export function add(wanted: Fault, settled = true): void {
  const fault = fittedToModel(wanted, session.getState().simulation.scenario);
  const label = titleOf(session.getState().simulation, fault);
  if (settled) stageAt(fault.at, addFault(fault), label);
  else editAt(fault.at, addFault(fault), label, false);
}

/** A typed line stays as it was typed. */
export function addTyped(wanted: Fault): void {
  const { simulation } = session.getState();
  const fault = fittedToModel(wanted, simulation.scenario);
  editAt(dueOf(fault) ?? 0, addFault(fault), titleOf(simulation, fault));
}

/** Makes a process act by adding a `trigger` for one of its timers. */
export function prompt(process: ProcessId, timer: string, at: number = now()): void {
  add({ kind: 'trigger', process, timer, at });
}

/** A fault that is put right after a moment follows its event. Anywhere else it gets a time, and keeps its roles. */
export function moveFault(index: number, fault: Fault, settled: boolean): void {
  const { simulation, dragBase = simulation, recording } = session.getState();
  const edit = changeFault(index, fault);
  const label = strings.move(titleOf(simulation, fault));
  const isMoved = settled && recording === undefined && dragBase.scenario.faults[index]?.at !== fault.at;
  const next = isMoved && aimedAt(fault) === undefined && stageMovedFault(simulation, index, fault);
  if (next) session.edit(() => next.scenario, label, { known: next });
  else session.edit(edit, label, { settled });
}

export function moveGst(at: number, settled: boolean): void {
  session.edit(setModel({ gst: at }), strings.gstAt((at / 1_000_000).toFixed(3)), { settled });
}

export function dropFault(index: number): void {
  const fault = session.getState().simulation.scenario.faults[index];
  if (fault === undefined) return;
  session.select(undefined);
  session.edit(removeFault(index), strings.remove(titleOf(session.getState().simulation, fault)));
}

/** The fault keeps its length. A figure shows only the past, so the playhead follows a fault that moves beyond it. */
export function moveFaultTo(index: number, at: TrueTime): void {
  const fault = session.getState().simulation.scenario.faults[index];
  if (fault === undefined || fault.at === at) return;
  if (at > session.getState().cursor) session.seek(at);
  moveFault(index, startingAt(fault, at), true);
}

export function partition(groups: readonly (readonly ProcessId[])[]): void {
  const run = session.getState().simulation;
  const fault = fittedToModel({ kind: 'partition', at: now(), groups }, run.scenario);
  const sides = groups.map((group) => group.join(', ')).join(' | ');
  stageAt(fault.at, addFault(fault), withNames(run, strings.partition(sides)));
}
