import { useOpen } from '../../document/open/open.ts';
import { useHasHold } from '../../document/session/session.ts';
import { useHidesEffects } from './use-effects.ts';

/** Whether the page may show what an edit would do. That would answer a question, a lesson's task or a puzzle. */
export function useSeesAhead(): boolean {
  const isTask = useOpen(({ lesson: open }) => open?.lesson.steps[open.step]?.task !== undefined);
  const hasHold = useHasHold();
  return !useHidesEffects() && !hasHold && !isTask;
}
