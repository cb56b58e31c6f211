import type { Simulation } from '../../../core/sim/engine/handle.ts';
import { plannedRun } from '../../../store/live.ts';
import { useSession } from './session.ts';

/** The planned run once it has ended. During a drag it stays the one from before the drag. */
export function useWholeRun(): Simulation | undefined {
  return useSession((state) => {
    const run = plannedRun(state);
    return run.status === 'running' ? undefined : run;
  });
}
