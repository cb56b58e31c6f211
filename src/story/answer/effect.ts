/** What an edit did, found by comparing just two runs: a verdict with its reason (docs/effects.md). */

import type { Words } from '#say';
import * as labels from '#strings/effect-labels.ts';
import * as strings from '#strings/effects.ts';
import { isSame } from '../../core/base/is-same.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { joined } from '../../core/base/words.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { hasDeparted } from '../../core/sim/changes/first-departures.ts';
import { operationJobs } from '../../core/sim/define/work.ts';
import type { Simulation } from '../../core/sim/engine/handle.ts';
import { type Comparison, compareRuns, isBroken } from '../effects/compare-runs.ts';
import { DIFFERENCE_WORDS, type Difference, isWorse, type Row } from '../effects/difference.ts';
import { extraRun, RUN_WORK, withoutFaults } from '../extra-run.ts';
import { withNames } from '../names.ts';
import { findOutcome } from '../outcome/outcome.ts';
import { hasSameChances } from '../path/alignment.ts';
import { type Blame, brokenAssumption } from './blame.ts';
import { caveatOfOrders } from './caveats.ts';
import { addedOrders, changesSetup } from './edits.ts';
import { whyNothing } from './reason.ts';
import { rowsOf } from './rows.ts';
import { tellEdit } from './tell-edit.ts';
import { tellCaveat, tellResult } from './tell-result.ts';
import { type Verdict, verdictOf, wasLucky } from './verdict.ts';

/** Its texts name processes by id. */
export interface Effect extends Verdict, Blame {
  /** The indices of the faults that the other run does not have. Empty if the runs also differ in other ways. */
  readonly faults: readonly number[];
  /** The scenario of the other run. */
  readonly before: Scenario;
  /** The reason for the verdict, with any caveats. */
  readonly text: string;
  readonly rows: readonly Row[];
  /** The run already depended on the same luck before the edit. */
  readonly wasLucky?: boolean;
  /** A single difference between the runs leads to the result. `withPath` finds the path from one to the other. */
  readonly hasPath?: boolean;
}

/** The work limit for computing the other run. */
const MAX_OTHER_RUN_WORK = 4 * RUN_WORK;

export function effectOfFaults(run: Simulation, faults: readonly number[]): Pieces<Effect> {
  return effectBeside(run, withoutFaults(run.scenario, faults), faults);
}

export function* effectBeside(run: Simulation, scenario: Scenario, faults: readonly number[] = []): Pieces<Effect> {
  const before = yield* otherRun(run, scenario);
  const blame = yield* brokenAssumption(run);
  const plain = (difference: Difference, words: Words): Effect => {
    const text = String(words);
    return { faults, before: scenario, rows: [], ...blame, difference, verdict: DIFFERENCE_WORDS[difference], text };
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
  const isBlameless = blame.cause !== '' && faults.length > 0 && !isWipe && !bringsRisk(comparison);
  // A single run can show that a changed rule is wrong, but not that it is correct.
  const isUnproven = !isWorse(difference) && hasDeparted(run) && !isSame(run.scenario.rules, scenario.rules);
  const outcome = yield* findOutcome(run);
  const rows = rowsOf(comparison, faults, outcome?.brief ?? '');
  const isSetup = changesSetup(run, scenario);
  // If the edit only adds requests, the verdict says whether they were answered.
  if (!isSetup && !isWorse(difference)) {
    const shown = difference === 'fine' && outcome?.result !== 'fine' ? 'undecided' : difference;
    return { ...plain(shown, caveatOfOrders(comparison)), verdict: fateOf(run, scenario) };
  }
  const text = isSetup ? yield* tellEdit(comparison, faults, rows) : caveatOfOrders(comparison);
  // The page can name only the processes that the run still has.
  const named = (words: Words) =>
    before.trace.lanes.length > run.trace.lanes.length ? withNames(before, words) : String(words);
  return {
    faults,
    before: scenario,
    ...blame,
    ...(isUnproven
      ? { difference: 'undecided', verdict: DIFFERENCE_WORDS.undecided }
      : yield* verdictOf(comparison, faults, isBlameless)),
    text: named(text),
    rows: rows.map((row) => ({ ...row, before: named(row.before) })),
    wasLucky: wasLucky(comparison),
    hasPath: isSetup && hasSameChances(run.scenario, scenario),
  };
}

/**
 * Whether the requests that the edit added were answered, as a verdict. Empty unless it adds a non-recurring request.
 */
function fateOf(run: Simulation, before: Scenario): string {
  const { requests } = addedOrders(run, before);
  const jobs = operationJobs(run).filter(({ process, from }) =>
    requests.some(({ client, when }) => client === process && 'at' in when && when.at === from),
  );
  if (jobs.length === 0) return '';
  return jobs.every(({ status }) => status === 'done' || status === 'refused') ? labels.answered : labels.notAnswered;
}

/** Whether the edit itself puts a guarantee at risk, as a clock jump can. */
function bringsRisk({ now, other }: Comparison): boolean {
  return now.told?.risk !== undefined && other.told?.risk === undefined;
}

/** The run to compare with. Undefined if it costs too much to compute, or if `run` is unfinished or has hit a limit. */
export function* otherRun(run: Simulation, scenario: Scenario): Pieces<Simulation | undefined> {
  return run.status === 'finished' && !run.overflow
    ? yield* extraRun(run, scenario, { left: MAX_OTHER_RUN_WORK })
    : undefined;
}
