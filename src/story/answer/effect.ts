/** What an edit did, found by comparing just two runs: a few moments, or else a verdict with its reason (docs/effects.md). */

import * as strings from '#strings/effects.ts';
import { isSame } from '../../core/base/is-same.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { joined } from '../../core/base/words.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { hasDeparted } from '../../core/sim/changes/first-departures.ts';
import type { Simulation } from '../../core/sim/engine/handle.ts';
import { type Comparison, compareRuns, isBroken } from '../effects/compare-runs.ts';
import { DIFFERENCE_WORDS, type Difference, isWorse, type Row } from '../effects/difference.ts';
import { extraRun, RUN_WORK, withoutFaults } from '../extra-run.ts';
import { withNames } from '../names.ts';
import { findOutcome } from '../outcome/outcome.ts';
import { hasSameChances } from '../path/alignment.ts';
import { brokenAssumption } from './blame.ts';
import { nameOfAdded, nameOfEdit } from './edit-name.ts';
import { changesSetup } from './edits.ts';
import { whyNothing } from './reason.ts';
import { rowsOf } from './rows.ts';
import { type Telling, tellEdit } from './tell-edit.ts';
import { tellCaveat, tellResult } from './tell-result.ts';
import { type Verdict, verdictOf, wasLucky } from './verdict.ts';

/** Its texts name processes by id. */
export interface Effect extends Verdict, Telling {
  /** The faults that the other run lacks. Empty if the runs differ in more than that. */
  readonly faults: readonly number[];
  /** The edit in a few words, with the names of the picture. */
  readonly name: string;
  /** The broken assumption behind the run's damage. It is told first, whatever the edit was. */
  readonly cause: string;
  readonly rows: readonly Row[];
  /** The run needed the same luck before the edit. */
  readonly wasLucky?: boolean;
  /** The other run's scenario, if one difference leads from it to the result. `withPath` finds that path. */
  readonly pathFrom?: Scenario | undefined;
}

/** For the other run. */
const MOST_WORK = 4 * RUN_WORK;
const UNTOLD = { moments: [], isStory: false, rows: [] } as const;

export function effectOfFaults(run: Simulation, faults: readonly number[]): Pieces<Effect> {
  return effectBeside(run, withoutFaults(run.scenario, faults), faults);
}

export function* effectBeside(run: Simulation, scenario: Scenario, faults: readonly number[] = []): Pieces<Effect> {
  const before = yield* otherRun(run, scenario);
  const name = faults.length > 0 ? nameOfAdded(run, faults) : nameOfEdit(run, before ?? { scenario });
  const cause = yield* brokenAssumption(run);
  const plain = (difference: Difference, text: string): Effect => {
    return { ...UNTOLD, faults, name, cause, difference, verdict: DIFFERENCE_WORDS[difference], text };
  };
  if (before === undefined) return plain('unknown', strings.notComputed);
  const comparison = yield* compareRuns(run, before);
  const { difference } = comparison;
  if (difference === 'none' && comparison.gainsGoal === undefined) {
    const reason = (yield* whyNothing(run, before, faults)) || tellResult(comparison);
    const text = joined([reason, isBroken(comparison.now) && tellCaveat(comparison)]);
    return { ...plain(difference, text), wasLucky: wasLucky(comparison) };
  }
  const isWipe = faults.some((index) => run.scenario.faults[index]?.kind === 'wipe');
  const isBlameless = cause !== '' && faults.length > 0 && !isWipe && !bringsRisk(comparison);
  // One run can speak against a changed rule, but not for it.
  const isUnproven = !isWorse(difference) && hasDeparted(run) && !isSame(run.scenario.rules, scenario.rules);
  const rows = rowsOf(comparison, faults, (yield* findOutcome(run))?.brief ?? '');
  const telling = yield* tellEdit(comparison, faults, rows);
  // The page can name only the processes that the run still has.
  const named = (text: string) => (before.trace.lanes.length > run.trace.lanes.length ? withNames(before, text) : text);
  const isCauseTold = !isBlameless && telling.moments.some(({ text }) => text.includes(cause));
  return {
    faults,
    name,
    cause: isCauseTold ? '' : cause,
    ...(isUnproven
      ? { difference: 'undecided', verdict: DIFFERENCE_WORDS.undecided }
      : yield* verdictOf(comparison, faults, isBlameless)),
    ...telling,
    text: named(telling.text),
    rows: rows.map((row) => ({ ...row, before: named(row.before) })),
    wasLucky: wasLucky(comparison),
    pathFrom: changesSetup(run, scenario) && hasSameChances(run.scenario, scenario) ? scenario : undefined,
  };
}

/** Whether the edit itself gives up a promise, as a clock's jump can. */
function bringsRisk({ now, other }: Comparison): boolean {
  return now.told?.risk !== undefined && other.told?.risk === undefined;
}

/** undefined: it costs too much, or the run has met a limit. */
export function* otherRun(run: Simulation, scenario: Scenario): Pieces<Simulation | undefined> {
  return run.status === 'finished' && !run.overflow ? yield* extraRun(run, scenario, { left: MOST_WORK }) : undefined;
}
