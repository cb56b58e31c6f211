/** Hooks for what is told of the session's run. They compute nothing (`src/store/telling.ts` does). */

import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { answerIn, answerWanted, narrationOf } from '../../../store/telling.ts';
import type { Answer } from '../../../story/answer/answer.ts';
import type { Outcome } from '../../../story/outcome/outcome.ts';
import { useSession } from './session.ts';
import { useVeil } from './veil.ts';

/** undefined until it is known. Past the planned end, it is still the outcome at that end. */
export function useOutcome(run: Simulation): Outcome | undefined {
  return useSession((state) => narrationOf(state, run)?.outcome);
}

/** The answer to the last edit. undefined until it is known, during a drag, and while the run's future is hidden. */
export function useAnswer(): Answer | undefined {
  const isVeiled = useVeil() !== undefined;
  return useSession((state) => (isVeiled || state.isDragging ? undefined : answerIn(state, state.simulation)));
}

/** Whether the run has an answer, or will have one. */
export function useHasAnswer(): boolean {
  const isVeiled = useVeil() !== undefined;
  return useSession((state) => !isVeiled && answerWanted(state) !== undefined);
}
