/** Applies an edit that the user makes by pressing something, and decides at what time it takes effect. */

import { holdAt, lastMoveAt, STEP } from '../../../core/hand/play.ts';
import { withRoomForMove } from '../../../core/hand/room-for-moves.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import { afterPaint } from '../../../scheduling/frame-loop.ts';
import { editMoment } from '../../../store/edit-moment.ts';
import type { Edit } from '../../../store/edits.ts';
import type { EditOptions } from '../../../store/session/editing.ts';
import { session } from './session.ts';

/** The time at which an edit at the playhead takes effect, in µs. */
export function currentEditTime(): TrueTime {
  const { simulation, cursor, isHeld, isPausedByUser } = session.getState();
  return isHeld ? lastMoveAt(simulation.scenario, cursor) + STEP : editMoment(simulation, cursor, isPausedByUser);
}

/**
 * Applies an edit that takes effect at `at`. If that is `currentEditTime()`, the playhead advances to it so that the effect is
 * visible. While the run is held, such an edit becomes the next move.
 */
export function editAt(at: TrueTime, edit: Edit, label: string, options: EditOptions = {}): void {
  const last = at - STEP;
  const isMove = at === currentEditTime() && holdAt(session.getState().simulation.scenario, last) !== undefined;
  const change: Edit = isMove ? (scenario) => edit(withRoomForMove(scenario, last, at)) : edit;
  session.edit(change, label, { ...options, actsAt: at });
  if (session.getState().awaitsPaint) afterPaint(session.painted);
}
