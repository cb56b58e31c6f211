/** The run that a drag shows. A move that is computed in many slices is not drawn again after each of them. */

import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Simulation } from '../core/sim/engine/simulation.ts';
import { isSameScenario } from '../core/sim/staging/written.ts';
import { dragHorizon } from '../story/view/view.ts';
import type { Stopwatch } from './advance.ts';
import type { SessionStore } from './session/session.ts';

/** How often an unfinished move shows its progress, real ms. */
const PROGRESS_MS = 500;

/** undefined: nothing is dragged. */
export function shownMoveOf(
  session: SessionStore,
  now: Stopwatch = () => performance.now(),
): StoreApi<Simulation | undefined> {
  const shown = createStore<Simulation | undefined>(() => undefined);
  let shownAt = 0;
  session.subscribe(({ draft: run }) => {
    const last = shown.getState();
    if (run === last) return;
    const isGrowing =
      run?.status === 'running' &&
      isSameScenario(run.scenario, last?.scenario) &&
      run.reached < dragHorizon({ ...session.getState(), simulation: run });
    if (isGrowing && now() - shownAt < PROGRESS_MS) return;
    shownAt = now();
    shown.setState(run, true);
  });
  return shown;
}
