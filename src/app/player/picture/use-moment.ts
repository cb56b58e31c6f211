/** Hooks for the moment whose sentence the player shows. */

import { useMemo } from 'react';
import { atOnce } from '../../../core/base/at-once.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { isSameScenario } from '../../../core/sim/staging/written.ts';
import { useTask } from '../../../scheduling/use-task.ts';
import { currentChapter } from '../../../store/chapter.ts';
import { goesOn, isPastEnd } from '../../../store/live.ts';
import { isCatchingUp, shownRun } from '../../../store/session/state.ts';
import { isAfterMoments } from '../../../store/tempo.ts';
import type { Moment } from '../../../story/moments/moment.ts';
import { isAtEnd, momentShownAt } from '../../../story/moments/shown-moment.ts';
import { isQuiet, newsAt, statusAt } from '../../../story/moments/status.ts';
import type { Outcome } from '../../../story/outcome/outcome.ts';
import { useGrown } from '../../../views/ui/use-grown.ts';
import { useCursor, useSession, useSimulation, useWithPlayhead } from '../../document/session/session.ts';
import { useOutcome } from '../../document/session/told.ts';

/**
 * The moment that takes the place of the latest sentence, if one does. While the run plays, that is the last numbered
 * moment, because the sentences between two of them pass too fast to be read. When there is no news, it is the status.
 */
export function useLiveMoment(): Moment | undefined {
  const cursor = useCursor();
  const run = useSimulation();
  const chapter = useWithPlayhead((state) =>
    isSameScenario(shownRun(state).scenario, run.scenario) ? currentChapter(state) : undefined,
  );
  const last = chapter?.moments.findLast(({ at }) => at <= cursor);
  const playing = useSession((state) => state.playing);
  const isNumbered = useWithPlayhead((state) => state.playing && (state.isResting || !isAfterMoments(state)));
  const held = useSession((state) => (state.playing ? state.heldSentence : undefined));
  const isLive = useSession((state) => goesOn(state) && state.steppedTo === undefined);
  return useMemo(() => {
    if (chapter === undefined || cursor > run.reached) return undefined;
    if (isNumbered || !isLive || last?.at === cursor) return playing ? last : undefined;
    // An author's own sentence stays until the run is past its end.
    if (last?.ownText !== undefined && !isPastEnd(run)) return playing ? last : undefined;
    if (held !== undefined && held.at <= cursor) return held;
    const news = atOnce(newsAt(run, cursor, last));
    if (news !== undefined) return playing ? news : undefined;
    return last === undefined && !isQuiet(run, cursor, 0) ? undefined : statusAt(run, cursor);
  }, [run, cursor, chapter, last, playing, isNumbered, isLive, held]);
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
  const live = useLiveMoment();
  const isNumbered = useWithPlayhead((state) => state.playing && currentChapter(state) !== undefined);
  const isDragged = useSession((state) => state.isDragging);
  const isWaiting = isCatchingUp({ simulation, cursor }) && !isDragged;
  const status = live?.isStatus ? live : undefined;
  // Nothing is told before time 0.
  const at = status ? -1 : isNumbered || isWaiting ? (live?.at ?? -1) : cursor;
  const { moment, run, isCurrent } = useShownMoment(simulation, at);
  const hasTold = useGrown((before?: boolean) => before === true || (isCurrent && !isWaiting) || moment !== undefined);
  // The status stays until the sentence that follows it is found.
  const lastStatus = useGrown<Moment | undefined>((before) => status ?? (isCurrent ? undefined : before));
  if (lastStatus) return { moment: lastStatus, isComing: false, isStale: status === undefined };
  return { moment, isComing: !hasTold, isStale: !isSameScenario(run?.scenario, simulation.scenario) };
}

/** The moment at `at`, or else the last one that was found. At the end of the run it waits for the outcome. */
export function useShownMoment(simulation: Simulation, at: TrueTime) {
  const told = useOutcome(simulation);
  const outcome = isAtEnd(simulation, at) ? (told ?? 'awaited') : undefined;
  const inputs = useGrown<[Simulation, TrueTime, Outcome | undefined] | undefined>((before) =>
    outcome === 'awaited' ? before : [simulation, at, outcome],
  );
  const { last } = useTask(inputs, momentShownAt);
  const [run, time, ending] = last?.inputs ?? [];
  return { moment: last?.value, run, isCurrent: run === simulation && time === at && ending === outcome };
}
