/** What the session's last edit has changed, apart from what it was about. */

import { type Change, displacedLines, rewrittenLines } from '../story/changed-lines.ts';
import { rootOf } from './lineage.ts';
import { plannedRun } from './live.ts';
import type { Session } from './session/state.ts';

/** Lines that have moved are known only once the run has ended. A presentation edits a copy, and keeps quiet. */
export function lastChanges(state: Session): readonly Change[] {
  const { past, future, lineage } = state;
  const steps = past.slice(
    past.findLastIndex((entry) => entry.isReplaced || rootOf(entry.lineage) !== rootOf(lineage)) + 1,
  );
  const last = steps.at(-1);
  const run = plannedRun(state);
  if (last === undefined || future.length > 0 || state.isPresenting) return [];
  // After quick edits, the runs between them have not ended, so their changes are told with this one.
  const before = steps.findLast(({ simulation }) => simulation?.status !== 'running')?.simulation;
  return [
    ...rewrittenLines(last, run),
    ...(before && run.status !== 'running' ? displacedLines(before, run, state.lastEdit?.pressedAt) : []),
  ];
}
