/** What the open run shows about its changed rules. The search cannot tell: it skips some runs, and all later edits. */
import * as strings from '#strings/breaking-run.ts';
import { notWithOriginal } from '#strings/decisions.ts';
import type { Pieces } from '../../../core/base/pieces.ts';
import { joined } from '../../../core/base/words.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { plannedAccountOf } from '../../../story/outcome/account.ts';
import { lossBeside, originalRun, tellUntested } from '../../../story/outcome/changed-rules.ts';
import { shownClaims } from '../../../story/standing.ts';

export interface OpenRun {
  /** Empty if it puts the change to the test, and nothing goes wrong. */
  readonly text: string;
  /** Nothing in it counts against the change, so "no failure" may be said. */
  readonly isClear: boolean;
}

export function* judgeOpenRun(run: Simulation): Pieces<OpenRun> {
  const broken = brokenIn(run);
  const isBroken = broken.length > 0;
  if (!isBroken && (run.overflow || run.status === 'exhausted'))
    return { text: strings.openMeetsLimit, isClear: false };
  const isShort = !isBroken && (yield* plannedAccountOf(run)).status === 'short';
  const fact = isBroken ? strings.openBreaks : isShort ? strings.openLeavesWork : '';
  const control = yield* originalRun(run);
  if (control === undefined) return { text: fact, isClear: false };
  const loss = isBroken ? undefined : yield* lossBeside(run, control);
  if (fact === '') return { text: String(joined([loss && strings.openDoesWorse, tellUntested(run)])), isClear: !loss };
  const isShared = isBroken
    ? broken.every((claim) => brokenIn(control).includes(claim))
    : (yield* plannedAccountOf(control)).status === 'short';
  if (isShared && loss) return { text: strings.openDoesWorse, isClear: false };
  return {
    text: String(joined([fact, isShared ? strings.alsoWithOriginal : notWithOriginal, tellUntested(run)])),
    isClear: isShared,
  };
}

function brokenIn(run: Simulation): readonly string[] {
  return shownClaims(run).flatMap(({ standing, verdict }) => (standing === 'broken' ? verdict.claim : []));
}
