import type { Session } from '../../../store/session/state.ts';
import { getOpen, taskIn, useOpen } from '../../document/open/open.ts';
import { session, useSession } from '../../document/session/session.ts';
import { currentVeil, forbidsLookingAhead, useVeil } from '../../document/session/veil.ts';

/** Whether the user may ask what an edit would do. That would answer a question, a lesson's task or a puzzle. */
export function useMayLookAhead(): boolean {
  const isTask = useOpen(taskIn) !== undefined;
  const isComputed = useSession(isFreelyComputed);
  return !forbidsLookingAhead(useVeil()) && isComputed && !isTask;
}

export function mayLookAhead(): boolean {
  return !forbidsLookingAhead(currentVeil()) && isFreelyComputed(session.getState()) && !taskIn(getOpen());
}

/** It is neither recorded nor played by hand. */
function isFreelyComputed({ recording, simulation }: Session): boolean {
  return recording === undefined && !simulation.scenario.faults.some(({ kind }) => kind === 'hold');
}

/** Whether the page shows that without being asked. */
export function useSeesAhead(): boolean {
  const veil = useVeil();
  return useMayLookAhead() && veil === undefined;
}
