/** The rows of the history up to the playhead. */
import { useMemo } from 'react';
import type { ProcessId } from '../../../core/model/scenario.ts';
import { type ShownHistory, shownHistory } from '../../../store/shown-history.ts';
import { useCursor, useSession, useSimulation } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import { isQuestioned, useVeil } from '../../document/session/veil.ts';

/** undefined: a row could answer a lesson's question. During a drag it stays that of the run before. */
export function useHistory(process?: ProcessId): ShownHistory | undefined {
  const hidesNotes = useUi((state) => state.hidesNotes);
  const isAsked = isQuestioned(useVeil()) || hidesNotes;
  const told = useSession((state) => state.history);
  const drawn = useSimulation();
  const run = useSession(({ isDragging, simulation }) => (isDragging ? simulation : undefined)) ?? drawn;
  const cursor = useCursor();
  return useMemo(
    () => (isAsked ? undefined : shownHistory(run, told, cursor, process)),
    [isAsked, run, told, cursor, process],
  );
}
