/** Decides when the result of a press, a try or a famous failure may be hidden, and when it is revealed. */

import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { isWordedSheet } from '../../core/sim/strokes/stroke-lines.ts';
import { endOf } from '../../story/view/first-view.ts';
import { currentChapter } from '../chapter.ts';
import { rootOf } from '../lineage.ts';
import { plannedRun } from '../live.ts';
import type { SessionData } from './state.ts';

/** Whether the result may be hidden. Not in a lesson or a presentation, which have their own veils. */
export function mayHide(state: SessionData): boolean {
  const { keepsEnd, isStepwise, looksAhead, recording, reference } = state;
  return !keepsEnd && !isStepwise && !looksAhead && !recording && !reference && canBeGuessed(state.simulation);
}

/** False for play by hand, which has its own veil, and for puzzles and drawings, where the user needs the whole run. */
function canBeGuessed({ scenario, protocol }: Simulation): boolean {
  const needsWholeRun = scenario.goal !== undefined || protocol.logicalClock !== undefined || isWordedSheet(scenario);
  return !needsWholeRun && !scenario.faults.some(({ kind }) => kind === 'hold');
}

/**
 * Whether the run contains a press that hid its result. The scenario does not record that, so this checks the undo
 * history and the link that opened the run.
 */
export function hasPress({ wasOpenedWithPress, past, lineage }: Omit<SessionData, 'cursor'>): boolean {
  return wasOpenedWithPress || past.some((step) => step.pressed?.hides && rootOf(step.lineage) === rootOf(lineage));
}

/**
 * False until the playhead has moved past `hiding.from`, because right after a press the run may not be extended yet.
 */
export function hasPassedLastMoment(state: SessionData): boolean {
  const { cursor, hiding } = state;
  const end = endOf(plannedRun(state));
  if (cursor <= hiding.from) return false;
  if (cursor >= end) return true;
  const chapter = currentChapter(state);
  return (
    chapter !== undefined && chapter.to >= end && chapter.moments.every(({ at }) => at <= cursor || at >= chapter.to)
  );
}

/** Whether to reveal the result: at `decidedAt` if that is set, or else at the first broken claim or the run's end. */
export function isDecided({ simulation, cursor, hiding }: SessionData): boolean {
  if (cursor === hiding.from) return false;
  if (hiding.decidedAt !== undefined) return cursor >= hiding.decidedAt;
  const isBroken = simulation.verdicts.some(({ holds, at }) => holds === false && at !== null && at <= cursor);
  return isBroken || cursor >= endOf(simulation);
}
