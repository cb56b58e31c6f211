/** The effect of some faults, computed when one of them is pressed. */

import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { derived, type Job, useDerived } from '../../../scheduling/derived.ts';
import { logFailure, schedule } from '../../../scheduling/scheduler.ts';
import { type Effect, effectOfFaults } from '../../../story/answer/effect.ts';
import { useSession } from '../../document/session/session.ts';
import { useVeil } from '../../document/session/veil.ts';

const effects = derived(({ signal }: Job<Effect | undefined>, run: Simulation, ...faults: readonly number[]) =>
  schedule(effectOfFaults(run, faults), { signal, priority: 'high' }).catch(logFailure),
);

/** The run is compared with the run without these faults. undefined until that is known, and while the future is hidden. */
export function useEffectOf(faults: readonly number[]): Effect | undefined {
  const isVeiled = useVeil() !== undefined;
  const run = useSession(({ simulation, isDragging, recording }) =>
    isVeiled || isDragging || recording || simulation.status === 'running' ? undefined : simulation,
  );
  return useDerived(run && effects(run, ...faults));
}
