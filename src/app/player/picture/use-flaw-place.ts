/** Where a changed rule first matters, once the user has asked the flaw's band for it. */

import { create } from 'zustand';
import type { Scenario } from '../../../core/model/scenario.ts';
import { isUnchanged } from '../../../core/sim/changes/rule-changes.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { isSameScenario } from '../../../core/sim/staging/written.ts';
import type { Session } from '../../../store/session.ts';
import type { FlawPlace } from '../../../story/flaw-place.ts';
import { session, useSession } from '../../document/session/session.ts';
import { forbidsLookingAhead, useVeil } from '../../document/session/veil.ts';

/** An edited run has another place, which is not shown. */
const useShown = create<{ readonly scenario?: Scenario; readonly place?: FlawPlace }>(() => ({}));

export function showFlawPlace(place: FlawPlace): void {
  useShown.setState({ scenario: session.getState().simulation.scenario, place });
  session.play(false);
  session.seek(place.at);
}

/** The first difference is often at a healthy process, and its sign would be read as blame. So it waits for Show where. */
export function useFlawPlace(): FlawPlace | undefined {
  const run = useRunToSearch();
  return useUnveiled(useShown(({ scenario, place }) => (scenario === run?.scenario ? place : undefined)));
}

export function useRunToSearch(): Simulation | undefined {
  const veil = useVeil();
  return useSession((state) =>
    forbidsLookingAhead(veil) || state.recording || !isDue(state) ? undefined : state.simulation,
  );
}

/** A presentation has the place once the playhead gets there. */
export function useUnveiled(place: FlawPlace | undefined): FlawPlace | undefined {
  const veil = useVeil();
  return useSession(({ cursor }) => (veil && place && place.at > cursor ? undefined : place));
}

/** The search computes a second run, so it waits for the moments, which the player needs first. */
function isDue({ simulation: { status, scenario }, dragBase, chapter }: Session): boolean {
  return !isUnchanged(scenario) && status !== 'running' && !dragBase && isSameScenario(chapter?.scenario, scenario);
}
