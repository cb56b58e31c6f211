/** What the open run shows about its changed rules. The search cannot tell: it skips some runs, and all later edits. */
import * as strings from '#strings/breaking-run.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { extraRun } from '../../story/extra-run.ts';
import { accountOf } from '../../story/outcome/account.ts';
import { shownClaims } from '../../story/standing.ts';

export interface OpenRun {
  /** Empty if nothing goes wrong in it. */
  readonly text: string;
  /** Nothing in it counts against the change, so "no failure" may be said. */
  readonly isClear: boolean;
}

export function* judgeOpenRun(run: Simulation | undefined): Pieces<OpenRun | undefined> {
  if (run === undefined) return undefined;
  const broken = brokenIn(run);
  const isBroken = broken.length > 0;
  if (!isBroken && (run.overflow || run.status === 'exhausted'))
    return { text: strings.openMeetsLimit, isClear: false };
  if (!isBroken && (yield* accountOf(run)).status !== 'short') return { text: '', isClear: true };
  const { rules: _, ...original } = run.scenario;
  const control = yield* extraRun(run, original);
  const fact = isBroken ? strings.openBreaks : strings.openLeavesWork;
  if (control === undefined) return { text: fact, isClear: false };
  const isClear = isBroken
    ? broken.every((claim) => brokenIn(control).includes(claim))
    : (yield* accountOf(control)).status === 'short';
  return { text: `${fact} ${isClear ? strings.alsoWithOriginal : strings.notWithOriginal}`, isClear };
}

function brokenIn(run: Simulation): readonly string[] {
  return shownClaims(run).flatMap(({ standing, verdict }) => (standing === 'broken' ? verdict.claim : []));
}
