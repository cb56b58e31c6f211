import type { Simulation } from '../../../core/sim/engine/handle.ts';
import { useSession } from './session.ts';

/** The run once it has ended. During a drag it stays the one from before the drag. */
export function useWholeRun(): Simulation | undefined {
  return useSession(({ simulation, dragBase: run = simulation }) => (run.status === 'running' ? undefined : run));
}
