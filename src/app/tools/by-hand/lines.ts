/** The move sequences tried in the current run. A scenario, and so a link, contains only the current one. */

import { create } from 'zustand';
import { withLine } from '../../../core/hand/branches.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { isSameScenario } from '../../../core/sim/staging/written.ts';
import type { Session } from '../../../store/session/state.ts';
import { session } from '../../document/session/session.ts';

export const useLines = create<{ readonly lines: readonly Scenario[] }>(() => ({ lines: [] }));

function remember({ simulation: { scenario }, opening, isDragging }: Session, before?: Session): void {
  if (isSameScenario(scenario, before?.simulation.scenario) || isDragging) return;
  const isSameRun = opening === before?.opening && scenario.protocol === before.simulation.scenario.protocol;
  const known = isSameRun ? useLines.getState().lines : [];
  useLines.setState({ lines: scenario.faults.some(({ kind }) => kind === 'hold') ? withLine(known, scenario) : known });
}

remember(session.getState());
session.subscribe(remember);
