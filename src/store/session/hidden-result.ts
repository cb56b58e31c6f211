/** When the result of a press, a try or a famous failure may be hidden, and when it has happened. */

import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { isWordedSheet } from '../../core/sim/strokes/stroke-lines.ts';
import { endOf } from '../../story/view/first-view.ts';
import { currentChapter } from '../chapter.ts';
import { rootOf } from '../lineage.ts';
import { plannedRun } from '../live.ts';
import type { SessionData } from './state.ts';

/** A lesson and a presentation have veils of their own. */
export function mayHide(state: SessionData): boolean {
  const { keepsEnd, isStepwise, looksAhead, recording, reference } = state;
  return !keepsEnd && !isStepwise && !looksAhead && !recording && !reference && canBeGuessed(state.simulation);
}

/** Play by hand has a veil of its own. A puzzle and a drawing are worked on as a whole. */
function canBeGuessed({ scenario, protocol }: Simulation): boolean {
  const isWhole = scenario.goal !== undefined || protocol.logicalClock !== undefined || isWordedSheet(scenario);
  return !isWhole && !scenario.faults.some(({ kind }) => kind === 'hold');
}

/** A scenario does not say which of its lines were pressed, but Undo and the link that opened it do. */
export function hasPress({ wasOpenedWithPress, past, lineage }: Omit<SessionData, 'cursor'>): boolean {
  return wasOpenedWithPress || past.some((step) => step.pressed?.hides && rootOf(step.lineage) === rootOf(lineage));
}

/** The run may not have its new length yet, so the playhead must move first. */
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

/** Without a deciding moment, a broken claim settles the result before the run ends. */
export function isDecided({ simulation, cursor, hiding }: SessionData): boolean {
  if (cursor === hiding.from) return false;
  if (hiding.decidedAt !== undefined) return cursor >= hiding.decidedAt;
  const isBroken = simulation.verdicts.some(({ holds, at }) => holds === false && at !== null && at <= cursor);
  return isBroken || cursor >= endOf(simulation);
}
