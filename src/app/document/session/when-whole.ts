/** Waits until the current run is fully computed, which questions and tasks need. */

import type { RunReading } from '../../../core/scenario/query/ask.ts';
import { isSameScenario } from '../../../core/sim/staging/written.ts';
import type { Session } from '../../../store/session/state.ts';
import { session } from './session.ts';

/** Calls `act` once with the finished run, unless another run replaces it first. */
export function whenWhole(act: (run: RunReading) => void): void {
  const { scenario } = session.getState().simulation;
  const known = wholeRunIn(session.getState());
  if (known !== undefined) return act(known);
  const stop = session.subscribe((state) => {
    const run = wholeRunIn(state);
    if (run === undefined && isSameScenario(state.simulation.scenario, scenario)) return;
    stop();
    if (run && isSameScenario(run.scenario, scenario)) act(run);
  });
}

function wholeRunIn({ simulation, isDragging }: Session): RunReading | undefined {
  return !isDragging && simulation.status !== 'running' ? simulation : undefined;
}
