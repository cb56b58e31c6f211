/** What Undo and Redo do to the session's data. */

import * as strings from '#strings/notices.ts';
import type { TrueTime } from '../../core/model/scenario.ts';
import { clampView, firstView, following } from '../../story/view/view.ts';
import { goesOn, watchedAt } from '../live.ts';
import { nextNotice } from '../notice.ts';
import { runOf, type UndoEntry, undoEntryOf, withinMemory } from '../undo.ts';
import { computeEagerly, NOTHING_SELECTED } from './opening.ts';
import type { Change, SessionData } from './state.ts';

/** The stack from which a step is taken: `past` for Undo. */
export type Side = 'past' | 'future';

/**
 * Where Undo or Redo moves the playhead: to the press or the move by hand. undefined: it stays, as for a setting or a
 * drag.
 */
export function returnTime({ heldAt, pressed }: UndoEntry, from: Side): TrueTime | undefined {
  return heldAt ?? (from === 'past' ? pressed?.before : pressed?.after);
}

export function takeStep(state: SessionData, entry: UndoEntry, from: Side): Change {
  const to = from === 'past' ? 'future' : 'past';
  const cursor = returnTime(entry, from) ?? state.cursor;
  const run = runOf(entry, state.simulation);
  const live = watchedAt(run, goesOn({ ...state, simulation: run }) && !entry.isReplaced ? cursor : 0);
  const simulation = computeEagerly(state, live.simulation, Math.max(cursor, state.window.to));
  const window = cursor === state.cursor ? state.window : following({ ...state, simulation }, cursor);
  const view = clampView(simulation, { cursor, window });
  return {
    ...live,
    simulation,
    draft: undefined,
    lineage: entry.lineage,
    lastEdit: state.lastEdit && { before: state.lastEdit.before, needsRoom: false },
    steppedTo: undefined,
    ...withinMemory(simulation, {
      past: state.past,
      future: state.future,
      [from]: state[from].slice(0, -1),
      [to]: [...state[to], undoEntryOf(state, entry.label, entry)],
    }),
    ...view,
    // Runs of different protocols have different time scales, so the view is fitted again.
    ...(entry.protocol.id !== state.simulation.protocol.id && firstView(simulation, view.cursor)),
    ...NOTHING_SELECTED,
    notice: nextNotice(state.notice, (from === 'past' ? strings.undone : strings.redone)(entry.label)),
  };
}
