/** Where a changed rule first matters, once the user has asked the flaw's band for it. */

import { create } from 'zustand';
import { noDifferenceFound } from '#strings/claims.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { isUnchanged } from '../../../core/sim/changes/rule-changes.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { schedule } from '../../../scheduling/scheduler.ts';
import type { Session } from '../../../store/session/state.ts';
import type { FlawPlace } from '../../../story/flaw-place.ts';
import { findFlawPlace } from '../../../story/flaw-place.ts';
import { session, useSession, useWithPlayhead } from '../../document/session/session.ts';
import { currentVeil, forbidsLookingAhead, useVeil } from '../../document/session/veil.ts';

/** An edited run has another place, which is not shown. */
const useShown = create<{ readonly scenario?: Scenario; readonly place?: FlawPlace }>(() => ({}));

/** Compares the run with one that keeps every rule. A presentation does not look beyond its playhead. */
export async function showFlawPlace(run: Simulation): Promise<void> {
  const place = await schedule(findFlawPlace(run), { priority: 'high' });
  const { simulation, cursor } = session.getState();
  if (simulation !== run) return;
  if (place === undefined || (currentVeil() && place.at > cursor)) return session.tell(noDifferenceFound);
  useShown.setState({ scenario: run.scenario, place });
  session.pause(place.at);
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
function useUnveiled(place: FlawPlace | undefined): FlawPlace | undefined {
  const veil = useVeil();
  return useWithPlayhead(({ cursor }) => (veil && place && place.at > cursor ? undefined : place));
}

function isDue({ simulation: { status, scenario }, isDragging }: Session): boolean {
  return !isUnchanged(scenario) && status !== 'running' && !isDragging;
}
