/** The effects of the current run's faults and of its last edit, computed once for all views. */

import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import type { Scenario } from '../../../core/sim/scenario.ts';
import { delay, derived, type Job, useDerived } from '../../../scheduling/derived.ts';
import { logFailure, schedule } from '../../../scheduling/scheduler.ts';
import { currentChapter } from '../../../store/chapter.ts';
import type { AllEffects } from '../../../story/effects/all-effects.ts';
import { session, useSession } from '../../document/session/session.ts';
import { useVeil } from '../../document/session/veil.ts';

export type Effects = AllEffects & { readonly run: Simulation };

/** A smaller run has its effects sooner than a worker would start. */
const WORKER_EVENTS = 2000;
const REST_POLL_MS = 100;

const effectsOf = derived(
  async ({ signal }: Job<Effects | undefined>, run: Simulation, before: Scenario | undefined) => {
    // The work takes frames from a moving picture, so unless it answers an edit it starts at a rest.
    while (!before && session.getState().playing && !session.getState().isResting) await delay(REST_POLL_MS, signal);
    const here = () =>
      import('../../../story/effects/all-effects.ts').then(({ allEffects }) =>
        schedule(allEffects(run, before), { signal, priority: before ? 'high' : 'low' }),
      );
    const found =
      isLarge(run) && (before !== undefined || run.scenario.faults.length > 0)
        ? import('./ask.ts').then(({ ask }) => ask(run, 'effects', before, { signal }), here)
        : here();
    return found.then((effects) => ({ ...effects, run }), logFailure);
  },
);

/** undefined until they are known, and while the run's future is hidden. */
export function useEffects(): Effects | undefined {
  const isHidden = useHidesEffects();
  const run = useSession((state) => {
    const { simulation, dragBase } = state;
    // The moments come first, unless the user waits for an answer that a worker computes.
    const isDue = currentChapter(state) !== undefined || (isLarge(simulation) && state.past.length > 0);
    return isHidden || dragBase || simulation.status === 'running' || !isDue ? undefined : simulation;
  });
  // A run that takes another's place, such as one that a search has found, is no edit of it.
  const last = useSession(({ past, lineage }) => (past.at(-1)?.lineage === lineage ? past.at(-1) : undefined));
  return useDerived(run && effectsOf(run, last?.protocol === run.protocol ? last.scenario : undefined));
}

export function useHidesEffects(): boolean {
  const isRecorded = useSession(({ recording }) => recording !== undefined);
  return useVeil() !== undefined || isRecorded;
}

function isLarge({ trace, status }: Simulation): boolean {
  return status === 'finished' && trace.length > WORKER_EVENTS;
}
