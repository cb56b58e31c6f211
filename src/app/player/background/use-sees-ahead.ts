import { useOpen } from '../../document/open/open.ts';
import { useHasHold, useSession } from '../../document/session/session.ts';
import { forbidsLookingAhead, useVeil } from '../../document/session/veil.ts';

/** Whether the user may ask what an edit would do. That would answer a question, a lesson's task or a puzzle. */
export function useMayLookAhead(): boolean {
  const isTask = useOpen(({ lesson: open }) => open?.lesson.steps[open.step]?.task !== undefined);
  const isRecorded = useSession(({ recording }) => recording !== undefined);
  const hasHold = useHasHold();
  return !forbidsLookingAhead(useVeil()) && !isRecorded && !hasHold && !isTask;
}

/** Whether the page shows that without being asked. */
export function useSeesAhead(): boolean {
  const veil = useVeil();
  return useMayLookAhead() && veil === undefined;
}
