/** What React draws of a run that plays or grows, and which changes may wait for the next snapshot (docs/dev/adr/responsiveness.md). */

import type { TrueTime } from '../core/model/scenario.ts';
import type { Simulation } from '../core/sim/engine/simulation.ts';
import { isSameScenario } from '../core/sim/staging/written.ts';
import { isCatchingUp, type Session } from './session/state.ts';

/** Text that changes more often than this cannot be read, real ms. */
export const SNAPSHOT_INTERVAL_MS = 80;

export interface Snapshot {
  readonly cursor: TrueTime;
  readonly simulation: Simulation;
}

export type SnapshotSource = Snapshot &
  Pick<Session, 'playing' | 'window'> &
  Partial<Pick<Session, 'isDragging' | 'selection'>> & { readonly hasTimeline?: boolean };

/** Whether a change can wait for the next snapshot. `last` is the state of the snapshot that is shown. */
export function canWait(last: SnapshotSource, now: SnapshotSource): boolean {
  const { cursor, simulation, playing, window, isDragging, selection } = now;
  if (playing ? cursor < last.cursor : cursor !== last.cursor) return false;
  // A timeline follows a dragged fault by itself (`useLiveSimulation`). A figure alone follows once it has the playhead.
  if (isDragging && last.isDragging && selection?.kind === 'fault') {
    const isNew = !isSameScenario(simulation.scenario, last.simulation.scenario) || isCatchingUp(last);
    return now.hasTimeline !== false || isCatchingUp(now) || !isNew;
  }
  if (isCatchingUp(last) && !isCatchingUp(now)) return false;
  const isSameRun = isSameScenario(simulation.scenario, last.simulation.scenario);
  const grows = simulation === last.simulation || (simulation.status === 'running' && !isDragging);
  const isInView = last.cursor >= window.from && last.cursor <= window.to && coversView(last.simulation, now);
  return isSameRun && grows && (window === last.window || isInView);
}

/** True if `simulation` has all that is in view. That includes later arrivals: an arrow that leaves the view points to its end. */
export function coversView({ reached, trace }: Simulation, { cursor, window }: SnapshotSource): boolean {
  return reached >= Math.max(window.to + 2 * trace.longestFlight, cursor);
}
