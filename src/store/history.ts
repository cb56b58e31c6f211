/** Keeps the session's history told up to the playhead, also past the planned end. Earlier chapters are told on demand. */

import type { Pieces } from '../core/base/pieces.ts';
import type { Scenario, TrueTime } from '../core/model/scenario.ts';
import { isSameScenario } from '../core/sim/staging/written.ts';
import { isChapterComplete } from '../story/moments/moments.ts';
import { type HistoryPart, plannedPart, watchedPart } from '../tell/tell-history.ts';
import { currentChapter } from './chapter.ts';
import { plannedRun } from './live.ts';
import type { SessionStore } from './session/session.ts';
import type { Session, SessionNow } from './session/state.ts';
import { narrationOf } from './telling.ts';

/** A time whose part can be told now, and is missing or has grown. */
export function untoldTime(state: SessionNow): TrueTime | undefined {
  const { simulation: run, isDragging } = state;
  if (isDragging || currentChapter(state) === undefined || narrationOf(state, run)?.hasFailed) return undefined;
  const { parts = [], wantedAt } = historyFor(state, run.scenario) ?? {};
  const cursor = Math.max(Math.floor(Math.min(state.cursor, run.reached)), 0);
  const missing = [Math.min(cursor, Math.max(plannedRun(state).reached, 0)), cursor, wantedAt ?? cursor].filter(
    (at) => at <= cursor && !parts.some(({ from, to }) => from <= at && at <= to),
  );
  const grown = parts.filter(({ isOpen, to }) => isOpen && to < run.reached).map(({ from }) => from);
  return [...grown, ...missing].find((at) => isChapterComplete(run, at));
}

/** Tells the part around `at`. It stops at an edit. */
export function* tellHistory(session: SessionStore, at: TrueTime): Pieces {
  const state = session.getState();
  const { simulation: run } = state;
  const planned = plannedRun(state);
  const known = historyFor(state, run.scenario)?.parts.find(({ from, to }) => from <= at && at <= to);
  const isPlanned = run === planned || (known === undefined && at <= planned.reached);
  const telling = isPlanned ? plannedPart(planned, at) : watchedPart(run, planned, at, known);
  try {
    while (isSameScenario(session.getState().simulation.scenario, run.scenario)) {
      const step = telling.next();
      if (step.done) return session.takeTold(withPart(session.getState(), run.scenario, step.value));
      yield;
    }
  } catch (error) {
    session.takeTold({ told: { ...narrationOf(session.getState(), planned), run: planned, hasFailed: true } });
    throw error;
  }
}

function withPart(state: Session, scenario: Scenario, part: HistoryPart): Pick<Session, 'history'> {
  const known = historyFor(state, scenario);
  const others = known?.parts.filter(({ from }) => from !== part.from) ?? [];
  return { history: { ...known, scenario, parts: [...others, part].sort((a, b) => a.from - b.from) } };
}

function historyFor({ history }: Session, scenario: Scenario): Session['history'] {
  return isSameScenario(history?.scenario, scenario) ? history : undefined;
}
