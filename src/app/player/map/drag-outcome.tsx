import { sameGlobalFields } from '../../../core/sim/engine/difference.ts';
import { extra } from '../../../views/ui/lazy.tsx';
import { useSession } from '../../document/session/session.ts';
import { useSeesAhead } from '../background/use-sees-ahead.ts';

export const OutcomeAhead = extra(async () => (await import('./outcome-ahead.tsx')).OutcomeAhead);

/** What is being dragged, if the outcome is to be shown for it. */
export function useDragged(): 'fault' | 'setting' | undefined {
  const dragged = useSession(({ draft, simulation, selection }) => {
    if (draft === undefined) return undefined;
    if (!sameGlobalFields(draft.scenario, simulation.scenario)) return 'setting';
    return selection?.kind === 'fault' ? 'fault' : undefined;
  });
  return useSeesAhead() ? dragged : undefined;
}
