/** Decides where the playhead goes after an edit, and whether the edit is played. */

import { isSame } from '../../core/base/is-same.ts';
import { holdAt } from '../../core/hand/play.ts';
import type { Scenario, TrueTime } from '../../core/model/scenario.ts';
import { sameGlobalFields } from '../../core/sim/engine/difference.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { isSameLine } from '../../core/sim/staging/written.ts';
import { isWordedSheet } from '../../core/sim/strokes/stroke-lines.ts';
import { editSpan } from '../follow-edit.ts';
import { type SessionData, shownRun } from './state.ts';

/** What the chart's other regions need to know of an edit that has just been made. */
export interface Edited {
  readonly before: Scenario;
  /** The playhead before the edit, or before its drag. */
  readonly cursor: TrueTime;
  /** For a press: the time at which it acts. */
  readonly actsAt: TrueTime | undefined;
  /** The edit is a press whose result may be hidden, so that the user can guess it. */
  readonly isActing: boolean;
  /** The run is shown exactly as written: it is not extended, and does not start playing. */
  readonly isExact: boolean;
}

export function mayPlayUnasked({ allowsMotion, isStepwise }: SessionData): boolean {
  return allowsMotion && !isStepwise;
}

/**
 * The time from which to play the edit. undefined: do not play, for example because the edit is visible without
 * playing, or because playing would give away an answer.
 */
export function playsFrom(state: SessionData, { before, actsAt, isExact }: Edited): TrueTime | undefined {
  const { simulation: run, cursor, asks, isWriting } = state;
  if (isExact || !mayPlayUnasked(state) || asks !== undefined || isWriting || isWordedSheet(run.scenario))
    return undefined;
  if (actsAt === cursor) return holdAt(run.scenario, cursor) ? undefined : cursor;
  const span = editSpan(before, run);
  // An event that is drawn elsewhere on the timeline shows at once.
  if (span === undefined || span.isDrawing) return undefined;
  return actsAt === undefined ? span.at : Math.max(actsAt, cursor);
}

/** Whether a presentation stops for this edit, so that the teacher can ask what will happen. */
export function waitsForTeacher({ isStepwise, asks, simulation, cursor }: SessionData, { isExact }: Edited): boolean {
  return isStepwise && !isExact && asks === undefined && holdAt(simulation.scenario, cursor) === undefined;
}

/**
 * Where the playhead goes after an edit in a presentation: back to the start of the edit if that is in the past, and
 * never forward.
 */
export function cursorForPresentedEdit(state: SessionData, { before, cursor }: Edited): TrueTime {
  return Math.min(cursor, startOfEdit(before, shownRun(state)));
}

/** The earliest time that the edit affects. Infinity: the playhead need not move. */
function startOfEdit(before: Scenario, run: Simulation): TrueTime {
  const after = run.scenario;
  if (!isSame([before.processes, before.clients], [after.processes, after.clients])) return Infinity;
  if (!sameGlobalFields(before, after)) return 0;
  const span = editSpan(before, run);
  if (span !== undefined) return span.at;
  const removed = before.faults.filter((old) => !after.faults.some((one) => isSameLine(one, old)));
  return Math.min(...removed.map(({ at }) => at));
}
