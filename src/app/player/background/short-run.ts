import type { Simulation } from '../../../core/sim/engine/simulation.ts';

/** With more, the colours of a track would come when the drag is over. */
const MAX_EVENTS = 30_000;

/** Whether the run is cheap enough to recompute in the background. */
export function isShortRun({ trace }: Simulation): boolean {
  return trace.length <= MAX_EVENTS;
}
