/** The page's one session, with the hooks that read it. */

import { useEffect } from 'react';
import type { ProcessId, Scenario, TrueTime } from '../../../core/model/scenario.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { plannedRun } from '../../../store/live.ts';
import { type Session, type SessionNow, shownRun } from '../../../store/session/state.ts';
import { shownMoveOf } from '../../../store/shown-move.ts';
import { createSnapshots } from '../../base/browser/snapshots.ts';
import { session } from './the-session.ts';
import { useSelected } from './use-selected.ts';

export { session };

export const withPlayhead = { getState: session.getState, subscribe: session.subscribeWithPlayhead };
const shownMove = shownMoveOf(session);
let shownTimelines = 0;
const snapshots = createSnapshots(withPlayhead, (state) => {
  const { cursor, playing, window, isDragging, selection } = state;
  return {
    simulation: shownRun(state),
    cursor,
    playing,
    window,
    isDragging,
    selection,
    hasTimeline: shownTimelines > 0,
  };
});

/**
 * Registers a visible timeline. While there is one, only the timeline is redrawn on every move of a dragged fault.
 * Without one, the figure is.
 */
export function useShownTimeline(): void {
  useEffect(() => {
    shownTimelines += 1;
    return () => {
      shownTimelines -= 1;
    };
  }, []);
}

export function useSession<Value>(select: (state: Session) => Value): Value {
  return useSelected(session, select);
}

/** `select` runs in every frame while the run plays, so it must be quick. */
export function useWithPlayhead<Value>(select: (state: SessionNow) => Value): Value {
  return useSelected(withPlayhead, select);
}

/** The scenario of the planned run. It ignores a drag in progress, and time added by playing past the end. */
export function useScenario(): Scenario {
  return useSession((state) => plannedRun(state).scenario);
}

/** Whether a part of the run is played by hand. */
export function useHasHold(): boolean {
  return useSession(({ simulation }) => simulation.scenario.faults.some(({ kind }) => kind === 'hold'));
}

/** Whether the playhead is in a part of the run that is played by hand. */
export function useIsHeld(): boolean {
  return useSession((state) => state.isHeld);
}

/** The unthrottled playhead, for elements that move in every frame. */
export const playhead = playheadUpTo(() => Number.POSITIVE_INFINITY);

/** The playhead, limited to the computed part of the run. */
export const knownPlayhead = playheadUpTo(() => Math.max(shownRun(session.getState()).reached, 0));

export function playheadUpTo(end: () => TrueTime) {
  return { now: (): TrueTime => Math.min(session.getState().cursor, end()), subscribe: session.playhead.subscribe };
}

/** The run to draw. Updates are throttled during playback, while the run is being computed, and during a drag. */
export function useSimulation(): Simulation {
  return useSelected(snapshots, ({ simulation }) => simulation);
}

/** Like `useSimulation`, but not throttled during a drag. For the view in which the user drags. */
export function useLiveSimulation(): Simulation {
  const shown = useSimulation();
  return useSelected(shownMove, (run) => run) ?? shown;
}

/**
 * The playhead's time, throttled together with `useSimulation`. If `moving` is false, it is 0 and causes no renders.
 */
export function useCursor(moving = true): number {
  return useSelected(snapshots, ({ cursor }) => (moving ? cursor : 0));
}

export function selectedProcess(): ProcessId | undefined {
  const { selection, simulation } = session.getState();
  if (selection?.kind === 'process') return selection.process;
  if (selection?.kind !== 'event') return undefined;
  const lane = simulation.trace.lane(selection.event);
  return lane < 0 ? undefined : simulation.trace.lanes[lane];
}
