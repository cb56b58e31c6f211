/** When and where an edit takes effect. */

import { holdAt, lastMoveAt, STEP } from '../../../core/hand/play.ts';
import { withRoomForMove } from '../../../core/hand/room-for-moves.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import { type Line, timesOf } from '../../../core/sim/staging/lines.ts';
import { isSameLine, writtenOf } from '../../../core/sim/staging/written.ts';
import { editMoment } from '../../../store/edit-moment.ts';
import type { Edit } from '../../../store/edits.ts';
import { mainEventAt, stageNewLines } from '../../../store/stage-edit.ts';
import { session } from './session.ts';

/**
 * The time at which an edit at the playhead takes effect, in µs. During a drag it uses the run from before the drag.
 */
export function now(): TrueTime {
  const { simulation, dragBase, cursor } = session.getState();
  const run = dragBase ?? simulation;
  return holdAt(run.scenario, cursor) ? lastMoveAt(run.scenario, cursor) + STEP : editMoment(run, cursor);
}

/**
 * Applies an edit that takes effect at `at`. If `at` is `now()`, the playhead advances to it so that the effect is
 * visible. While the run is held, such an edit becomes the next move.
 */
export function editAt(at: TrueTime, edit: Edit, label: string, settled = true): void {
  const last = at - STEP;
  const isMove = at === now() && holdAt(session.getState().simulation.scenario, last) !== undefined;
  session.edit(isMove ? (scenario) => edit(withRoomForMove(scenario, last, at)) : edit, label, {
    settled,
    isPressed: true,
  });
  const ahead = at - session.getState().cursor;
  if (ahead > 0 && ahead <= 1000) session.seek(at);
}

/** Like `editAt`, but stages the lines that it adds: they name roles, and follow `event` or the playhead's moment. */
export function stageAt(at: TrueTime, edit: Edit, label: string, event?: EventId): void {
  const { simulation, dragBase, cursor, recording, playing, isResting } = session.getState();
  const run = dragBase ?? simulation;
  const { faults, workload } = run.scenario;
  const isAtPlayhead = at === now();
  // An edit may also rewrite older lines, as when it ends a fault.
  const isNew = (line: Line) =>
    Math.abs(timesOf(writtenOf(line).line)[0] - at) <= 1000 &&
    ![...faults, ...workload].some((old) => isSameLine(old, line));
  const instant = isAtPlayhead && (!playing || isResting) ? cursor : at - 1;
  const isFree = recording === undefined && holdAt(run.scenario, cursor) === undefined;
  const next =
    isFree && stageNewLines(run, edit(run.scenario), { event: event ?? mainEventAt(run, instant), isNew, endsAt: at });
  if (!next) return editAt(at, edit, label);
  session.edit(() => next.scenario, label, { known: next, isPressed: true });
  if (next.reached > cursor && next.reached - cursor <= 1000) session.seek(next.reached);
}
