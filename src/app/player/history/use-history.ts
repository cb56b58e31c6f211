/** The rows of the history up to the playhead. */
import { useMemo } from 'react';
import type { ProcessId, TrueTime } from '../../../core/model/scenario.ts';
import { partsUpTo } from '../../../store/history-parts.ts';
import { historyUpTo } from '../../../story/moments/history.ts';
import type { ToldRow } from '../../../tell/tell-history.ts';
import { useSession, useWithPlayhead } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import { isQuestioned, useVeil } from '../../document/session/veil.ts';

interface ShownHistory {
  readonly rows: readonly ToldRow[];
  /** The rows before this time have not been asked for. */
  readonly from: TrueTime;
}

/**
 * undefined: it is not known yet, or a row could answer a lesson's question. It changes only when the playhead passes a
 * row, a repeat or the start of a chapter.
 */
export function useHistory(process?: ProcessId): ShownHistory | undefined {
  const hidesNotes = useUi((state) => state.hidesNotes);
  const isAsked = isQuestioned(useVeil()) || hidesNotes;
  const parts = useSession((state) => state.history?.parts);
  const times = useMemo(
    () =>
      parts
        ?.flatMap(({ from, rows }) => [from, ...rows.flatMap(({ at, repeats }) => [at, ...repeats])])
        .sort((a, b) => a - b),
    [parts],
  );
  const latest: TrueTime = useWithPlayhead(({ cursor }) => times?.findLast((at) => at <= cursor) ?? -1);
  return useMemo(() => {
    const shown = isAsked ? [] : partsUpTo(parts ?? [], latest);
    const rows = shown.flatMap((part) => historyUpTo(part.rows, latest, process));
    return shown[0] && { rows, from: shown[0].from };
  }, [isAsked, parts, latest, process]);
}
