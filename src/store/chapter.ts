import type { TrueTime } from '../core/model/scenario.ts';
import type { Simulation } from '../core/sim/engine/simulation.ts';
import { isSameScenario } from '../core/sim/staging/written.ts';
import type { Chapter } from '../story/moments/moments.ts';
import { type LiveState, plannedRun } from './live.ts';

/** With the run that it was read from. */
export type KnownChapter = Chapter & Pick<Simulation, 'scenario' | 'reached'>;

interface Position extends LiveState {
  readonly cursor: TrueTime;
  readonly chapter: KnownChapter | undefined;
}

/** undefined: the session's chapter is outdated by an edit, by a seek, or because the run has grown. */
export function currentChapter(position: Position): Chapter | undefined {
  const { chapter, cursor } = position;
  const simulation = plannedRun(position, position.draft);
  if (!chapter || !isSameScenario(chapter.scenario, simulation.scenario) || cursor < chapter.from) return undefined;
  const isLast = chapter.to >= chapter.reached;
  return (isLast ? chapter.reached === simulation.reached : cursor < chapter.to + 1) ? chapter : undefined;
}

/** The chapter, if it was read from this run. A drawn run can be behind the session's. */
export function chapterOf(run: Simulation, chapter: KnownChapter | undefined): Chapter | undefined {
  return chapter && isSameScenario(chapter.scenario, run.scenario) && chapter.to <= run.reached ? chapter : undefined;
}
