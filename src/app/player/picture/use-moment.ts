/** Hooks for the moment whose sentence the player shows. */

import { useMemo } from 'react';
import type { TrueTime } from '../../../core/model/scenario.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { isSameScenario } from '../../../core/sim/staging/written.ts';
import { useTask } from '../../../scheduling/use-task.ts';
import { currentChapter } from '../../../store/chapter.ts';
import { isCatchingUp } from '../../../store/session.ts';
import type { Moment } from '../../../story/moments/moment.ts';
import { isAtEnd, momentShownAt } from '../../../story/moments/shown-moment.ts';
import { useGrown } from '../../../views/ui/use-grown.ts';
import { useOpen } from '../../document/open/open.ts';
import { useCursor, useSession, useSimulation } from '../../document/session/session.ts';
import { useEnding } from '../../document/session/told.ts';

/** While the run plays: the last numbered moment. The sentences between two of them pass too fast to be read. */
export function usePlayingMoment(): Moment | undefined {
  const cursor = useCursor();
  const { scenario } = useSimulation();
  return useSession((state) =>
    state.playing && isSameScenario(state.simulation.scenario, scenario)
      ? currentChapter(state)?.moments.findLast(({ at }) => at <= cursor)
      : undefined,
  );
}

interface ShownMoment {
  readonly moment: Moment | undefined;
  /** It belongs to the run before an edit. */
  readonly isStale: boolean;
  /** The run has just been opened, and its sentence is not known yet. */
  readonly isComing: boolean;
}

/** The previous moment stays until the new one is found. */
export function useMoment(): ShownMoment {
  const simulation = useSimulation();
  const cursor = useCursor();
  const numbered = usePlayingMoment();
  const isNumbered = useSession((state) => state.playing && currentChapter(state) !== undefined);
  const isDragged = useSession((state) => state.dragBase !== undefined);
  const isWaiting = isCatchingUp({ simulation, cursor }) && !isDragged;
  const at = isNumbered || isWaiting ? (numbered?.at ?? -1) : cursor;
  const { found, isCurrent } = useShownMoment(simulation, at);
  const hasTold = useGrown(
    (before?: boolean) => before === true || (isCurrent && !isWaiting) || found?.value !== undefined,
  );
  return {
    moment: found?.value,
    isComing: !hasTold,
    isStale: !isSameScenario(found?.input.simulation.scenario, simulation.scenario),
  };
}

/** The moment at `at`, or else the last one that was found. At the end of the run it waits for the outcome. */
export function useShownMoment(simulation: Simulation, at: TrueTime) {
  const ending = useEnding(simulation);
  const outcome = isAtEnd(simulation, at) ? (ending?.outcome ?? 'awaited') : undefined;
  const wanted = useMemo(() => outcome !== 'awaited' && { simulation, at, outcome }, [simulation, at, outcome]);
  const input = useGrown<typeof wanted>((last = false) => wanted || last);
  const task = useTask(input, function* (one) {
    return one && { input: one, value: yield* momentShownAt(one.simulation, one.at, one.outcome) };
  });
  const found = task?.value || undefined;
  return { found, isCurrent: found?.input === wanted };
}

/** A lesson tells the run in its own words, and asks about the picture at the playhead. */
export function useIsStory(): boolean {
  return useOpen(({ lesson }) => lesson !== undefined && lesson.place !== 'lab');
}
