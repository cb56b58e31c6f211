import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { useTask } from '../../../scheduling/use-task.ts';
import { toEnd } from '../../../store/advance.ts';
import { isStopped } from '../../../store/session/state.ts';
import { useSimulation, useWithPlayhead } from '../../document/session/session.ts';

/** undefined: not yet. */
export function useWholeRun(): Simulation | undefined {
  const simulation = useSimulation();
  // A stopped run does not reach its end by itself: then the rest is computed here, while the caller is mounted.
  const finished = useTask(useWithPlayhead(isStopped) && [simulation], toEnd, { priority: 'low' }).value;
  return simulation.status === 'running' ? finished : simulation;
}
