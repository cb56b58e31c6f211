/** Playing by hand: holds the run at the playhead, makes moves, and lets it run again. */

import * as strings from '#strings/workbench.ts';
import { type Move, withMove } from '../../../core/hand/offers.ts';
import { holdAt, lastMoveAt, movesIn, STEP, takeOver as withHold } from '../../../core/hand/play.ts';
import { withRoomForMove } from '../../../core/hand/room-for-moves.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import { worldAt } from '../../../core/sim/engine/simulation.ts';
import { isSameScenario, plannedTimeOf } from '../../../core/sim/staging/written.ts';
import { taskOf } from '../../../protocols/loading.ts';
import { momentAfter } from '../../../store/edit-moment.ts';
import type { Edit } from '../../../store/edits.ts';
import { openTab } from '../../document/open/open-tab.ts';
import { session } from '../../document/session/session.ts';
import { showView } from '../../document/session/ui.ts';

export function takeOverOrLetRun(): void {
  const { simulation, cursor } = session.getState();
  if (holdAt(simulation.scenario, cursor) === undefined) takeOver();
  else letItRun();
}

function takeOver(): void {
  session.pause();
  const { simulation, cursor } = session.getState();
  const { scenario } = simulation;
  // In a puzzle only the moves in the first hold count, so return to that hold instead of adding another.
  const puzzleHold = taskOf(scenario)?.puzzle === undefined ? undefined : holdAt(scenario, 0);
  const at =
    puzzleHold === undefined ? momentAfter(simulation, cursor) : (movesIn(scenario, puzzleHold).at(-1)?.at ?? 0);
  if (puzzleHold === undefined) {
    // No notice: the change is visible, and a notice would cover the cards.
    session.edit((now) => withHold(now, at), strings.takeOver, { says: false });
    if (isSameScenario(session.getState().simulation.scenario, scenario)) return;
  }
  openTab('hand');
  showView('scene');
  goTo(at);
}

/** Ends the hold at the playhead. Later moves remain as a branch of the move tree. */
function letItRun(): void {
  const { simulation, cursor } = session.getState();
  const { scenario } = simulation;
  const hold = holdAt(scenario, cursor);
  if (hold === undefined) return;
  const last = lastMoveAt(scenario, cursor);
  if (hold.until !== last + STEP) session.edit((now) => withRoomForMove(now, last, last), strings.letItRun);
  session.seek(last + STEP);
  session.play();
}

export function makeMove(move: Move, label: string): void {
  const { simulation, cursor } = session.getState();
  const { scenario, at } = withMove(simulation, worldAt(simulation, cursor), move);
  playTo(() => scenario, at, label);
}

/** Applies a move and goes to it. The move is visible, so there is a notice only if it is refused. */
export function playTo(edit: Edit, at: TrueTime, label: string): void {
  const before = session.getState().simulation.scenario;
  session.pause();
  session.edit(edit, label, { says: false, deselects: true });
  if (isSameScenario(session.getState().simulation.scenario, before)) return;
  goTo(at);
}

/** The timeline's window is at least this many moves wide. */
const MOVES_IN_VIEW = 12;

/** Puts the playhead on a move, with all moves in view. */
export function goTo(at: TrueTime): void {
  session.pause(at);
  const { scenario } = session.getState().simulation;
  // If this move triggers a staged fault or request, step past that too, so that the next move comes after it.
  if ([...scenario.faults, ...scenario.workload].some((line) => line.staged?.met && plannedTimeOf(line) === at + 1))
    session.seek(at + 1);
  const hold = holdAt(scenario, at);
  if (hold === undefined) return;
  const length = Math.max((movesIn(scenario, hold).at(-1)?.at ?? at) - hold.at, MOVES_IN_VIEW * STEP);
  const from = Math.max(hold.at - length / 5, 0);
  session.showTrueTime(true);
  session.setWindow({ from, to: Math.min(hold.at + length * 1.2, scenario.duration) });
}
