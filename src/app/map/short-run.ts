import type { Simulation } from '../../core/sim/engine/simulation.ts';

/** With more, the colours of a track would come when the drag is over. */
const MAX_EVENTS = 30_000;

/** Whether work that nobody has asked for may compute the run again. */
export function isShortRun({ trace }: Simulation): boolean {
  return trace.length <= MAX_EVENTS;
}
