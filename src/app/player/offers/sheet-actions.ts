/** Applies what the user draws to the session. */

import * as strings from '#strings/sheet.ts';
import { holdAt } from '../../../core/hand/play.ts';
import type { CutPath } from '../../../core/scenario/cut-path.ts';
import { type Simulation, worldAt } from '../../../core/sim/engine/simulation.ts';
import { promptsOf } from '../../../core/sim/protocol/runtime.ts';
import { isSameScenario } from '../../../core/sim/staging/written.ts';
import { type Redrawing, type Spot, type Stroke, strokesOf } from '../../../core/sim/strokes/strokes.ts';
import { redraw } from '../../../store/redraw.ts';
import { excludedFault } from '../../../story/excluded-fault.ts';
import { nameOf } from '../../../story/names.ts';
import { session } from '../../document/session/session.ts';
import { promptProcess } from './fault-actions.ts';

/** `cuts` are the paths of the author's cuts, if a picture shows them. */
export function draw(change: Redrawing, cuts?: readonly CutPath[]): void {
  const run = session.getState().simulation;
  const { stroke } = change;
  if (stroke !== undefined) {
    if (run.protocol.logicalClock === undefined || holdAt(run.scenario, stroke.from.at)) return promptFor(run, stroke);
    if (!isUp(run, stroke.from)) return session.tell(strings.cannotAct(nameOf(run, stroke.from.process)));
  }
  const scenario = redraw(run, change, cuts);
  const excluded = excludedFault(scenario, run.protocol);
  if (excluded !== undefined) return session.tell(excluded.reason);
  session.pause();
  // The edit renumbers events. The sentence tells what was drawn, and a notice would cover the last lane.
  session.edit(() => scenario, labelOf(run, change), { isExact: true, deselects: true, says: stroke && false });
  if (stroke === undefined || isSameScenario(session.getState().simulation.scenario, run.scenario)) return;
  session.seek((stroke.to ?? stroke.from).at);
  if (isHeldBack(run, change)) session.tell(strings.keepsOrder);
}

/** Only starts the action. The network, or the user's next moves, decide when its message arrives. */
function promptFor({ protocol, scenario }: Simulation, { from, to }: Stroke): void {
  const found = promptsOf(protocol, from.process, scenario.processes).find((one) => one.to === to?.process);
  if (found !== undefined) promptProcess(from.process, found.name, from.at);
}

function isUp(run: Simulation, { process, at }: Spot): boolean {
  return at > run.reached || worldAt(run, at).processes.find(({ id }) => id === process)?.status === 'up';
}

/** Whether the stroke crosses another on a link that keeps its order. */
function isHeldBack(run: Simulation, { erased, stroke }: Redrawing): boolean {
  const { fifo, transport } = run.scenario.network;
  if (stroke?.to === undefined || (!fifo && transport === 'datagram')) return false;
  const { from, to } = stroke;
  return strokesOf(run).some(
    (other) =>
      !erased.includes(other.fault) &&
      other.from.process === from.process &&
      other.to?.process === to.process &&
      (other.from.at - from.at) * (other.to.at - to.at) < 0,
  );
}

function labelOf(run: Simulation, { erased, stroke, bar }: Redrawing): string {
  if (bar) return strings.addBar;
  const old = strokesOf(run).find(({ fault }) => fault === erased[0]);
  if (stroke === undefined) return old?.to === undefined ? strings.deleteEvent : strings.deleteMessage;
  if (stroke.to === undefined) return old === undefined ? strings.addEvent : strings.moveEvent;
  return old?.to === undefined ? strings.addMessage : strings.moveMessage;
}
