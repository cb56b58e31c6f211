/** After an edit, time goes on: the run is made long enough, and plays from the edit unless the user has paused it. */

import type { Pieces } from '../../../core/base/pieces.ts';
import { hasStaged, isSameLine, isSameScenario } from '../../../core/sim/staging/written.ts';
import { isWordedSheet } from '../../../core/sim/strokes/stroke-lines.ts';
import { schedule } from '../../../scheduling/scheduler.ts';
import { editSpan, makeRoom } from '../../../store/follow-edit.ts';
import type { LastEdit } from '../../../store/last-edit.ts';
import { isSolved } from '../../../teach/lesson/truth.ts';
import { getOpen, taskIn } from '../../document/open/open.ts';
import { allowsMotion, playOn } from '../../document/session/playing.ts';
import { session } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import { whenWhole } from '../../document/session/when-whole.ts';
import { canWait } from '../controls/waiting.ts';

export function afterEdit({ before, after, pressedAt }: LastEdit): void {
  const { simulation, cursor, playing } = session.getState();
  // While a question is open, playing on would give the answer away.
  if (!isSameScenario(simulation.scenario, after) || useUi.getState().asking !== undefined) return;
  let span = editSpan(before, simulation);
  // A lesson stops the run itself, and its learner waits for the result.
  const staysPaused = !playing && cursor > 0 && cursor < before.duration && getOpen().lesson === undefined;
  // A pressed fault that waits for its target does not take the playhead there.
  const waits = after.faults.some((one) => canWait(one) && !before.faults.some((old) => isSameLine(old, one)));
  const play = () => {
    if (staysPaused || useUi.getState().isStepwise || solvesTask() || isWordedSheet(after)) return;
    const { cursor: now, simulation: run } = session.getState();
    // An event that is drawn elsewhere on the timeline shows at once. One that is made at the playhead is played.
    if (span === undefined || !allowsMotion() || (span.isDrawing && span.at !== now)) return;
    const from = pressedAt === undefined ? span.at : waits ? now : Math.max(span.at, now);
    // A lesson's author records the playhead with the step.
    if (from >= run.scenario.duration || getOpen().isWriting) return;
    session.seek(from);
    playOn();
  };
  // A line with a condition has no time until the run gets there.
  const isOpen = span === undefined && hasStaged(after);
  const isAtEnd = span !== undefined && Math.max(span.at, pressedAt ?? 0) >= after.duration;
  if (!isAtEnd) play();
  function* settle(): Pieces {
    const now = session.getState();
    if (isOpen && isSameScenario(now.simulation.scenario, after) && (now.playing || now.cursor === cursor)) {
      span = editSpan(before, now.simulation);
      play();
    }
    const making = makeRoom(session, before, taskIn(getOpen()) !== undefined);
    while (isSameScenario(session.getState().simulation.scenario, after)) {
      if (!making.next().done) yield;
      else return isAtEnd && session.getState().cursor === cursor ? play() : undefined;
    }
  }
  whenWhole(() => void schedule(settle(), { priority: 'high' }));
}

/** The lesson then shows the deciding moment. */
function solvesTask(): boolean {
  const open = getOpen().lesson;
  const task = taskIn(getOpen());
  const { simulation } = session.getState();
  if (open === undefined || task === undefined) return false;
  return simulation.status === 'finished' && isSolved(task, simulation, open.scenario);
}
