/**
 * The history that the page shows. Rows that come straight from the run appear at once. Rows from the narrator appear
 * as they are computed.
 */

import { memoize } from '../core/base/memoize.ts';
import type { ProcessId, TrueTime } from '../core/model/scenario.ts';
import { firstDifference } from '../core/sim/engine/difference.ts';
import type { Simulation } from '../core/sim/engine/simulation.ts';
import { isSameScenario } from '../core/sim/staging/written.ts';
import { historyOf, historyUpTo, type ShownRow } from '../story/history/history.ts';
import { spanAt } from '../story/moments/moments.ts';
import type { ToldHistory } from './told.ts';

export interface ShownHistory {
  readonly rows: readonly ShownRow[];
  /** The rows before this time are shown only when the user asks for them. */
  readonly from: TrueTime;
}

export function shownHistory(
  run: Simulation,
  told: ToldHistory | undefined,
  at: TrueTime,
  process?: ProcessId,
): ShownHistory {
  const from = firstToldTime(told, at) ?? spanAt(run, at).from;
  const rows = rowsOf(run, told).filter((row) => row.at >= from);
  const shown = historyUpTo(rows, Math.min(at, Math.max(run.reached, 0)), process);
  // The outcome's sentence does not belong to any row, so no row is highlighted then.
  const isOutcome =
    at > 0 && told?.parts.some(({ moments }) => moments.some((one) => one.at === at && one.event === undefined));
  return { rows: isOutcome ? shown.map((row) => ({ ...row, isCurrent: false })) : shown, from };
}

/** The start of the consecutive computed parts of the history that lead up to `at`. */
export function firstToldTime(told: ToldHistory | undefined, at: TrueTime): TrueTime | undefined {
  const begun = told?.parts.filter(({ from }) => from <= at) ?? [];
  return begun.findLast(({ from }, index) => begun[index - 1]?.to !== from - 1)?.from;
}

/** Moments before an edit stay valid, because the choice of a moment depends only on the events before it. */
const rowsOf = memoize(
  (run: Simulation, told: ToldHistory | undefined) => {
    const isCurrent = told === undefined || isSameScenario(told.scenario, run.scenario);
    const until = Math.min(isCurrent ? Number.POSITIVE_INFINITY : firstDifference(run, told.scenario), run.reached + 1);
    return historyOf(run, told?.parts.flatMap(({ moments }) => moments.filter(({ at }) => at < until)) ?? []);
  },
  (run, told) => [run, told],
);
