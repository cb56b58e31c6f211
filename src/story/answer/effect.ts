/** What a change did, found by comparing just two runs: a verdict, a sentence, a few rows and a path. */

import * as labels from '#strings/effect-labels.ts';
import * as strings from '#strings/effects.ts';
import { isSame } from '../../core/base/is-same.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { firstSentences, joined } from '../../core/base/words.ts';
import type { Scenario, TrueTime } from '../../core/model/scenario.ts';
import { hasDeparted } from '../../core/sim/changes/first-departures.ts';
import type { Simulation } from '../../core/sim/engine/handle.ts';
import { isWordedSheet } from '../../core/sim/strokes/stroke-lines.ts';
import { type Comparison, compareRuns, isBroken, keepsFlaws } from '../effects/compare-runs.ts';
import { isNeutral } from '../effects/compare-work.ts';
import { DIFFERENCE_WORDS, type Difference, isWorse, type Row } from '../effects/difference.ts';
import { extraRun, RUN_WORK, withoutFaults } from '../extra-run.ts';
import { shortened } from '../moments/moment.ts';
import { disturbances } from '../origin.ts';
import { findOutcome } from '../outcome/outcome.ts';
import { PROBE } from '../outcome/probe.ts';
import { type Path, pathBetween } from '../path/path.ts';
import { tellLead, whyNothing } from './lead.ts';
import { tellOtherLine, tellOtherMessage } from './other-lines.ts';
import { rowsOf } from './rows.ts';
import { tellSetting } from './settings.ts';
import { tellCaveat, tellResult } from './tell-result.ts';

/** Its texts name processes by id. */
export interface Effect extends Path {
  /** The faults that the other run lacks. Empty if the runs differ in more than that. */
  readonly faults: readonly number[];
  readonly difference: Difference;
  /** The difference in a word or two. */
  readonly verdict: string;
  /** It leads from the change to its result, or says why there is none. */
  readonly text: string;
  readonly rows: readonly Row[];
  /** The end of the path. */
  readonly result: string;
}

/** For the other run. */
const MOST_WORK = 4 * RUN_WORK;

export function effectOfFaults(run: Simulation, faults: readonly number[]): Pieces<Effect> {
  return effectBeside(run, withoutFaults(run.scenario, faults), faults);
}

export function* effectBeside(run: Simulation, scenario: Scenario, faults: readonly number[] = []): Pieces<Effect> {
  const plain = (difference: Difference, text: string): Effect => {
    return {
      faults,
      difference,
      verdict: DIFFERENCE_WORDS[difference],
      text,
      rows: [],
      path: [],
      steps: [],
      result: '',
    };
  };
  const before =
    run.status === 'finished' && !run.overflow ? yield* extraRun(run, scenario, { left: MOST_WORK }) : undefined;
  if (before === undefined) return plain('unknown', strings.notComputed);
  const comparison = yield* compareRuns(run, before);
  const { difference, finding, changes } = comparison;
  const caveat = tellCaveat(comparison);
  if (difference === 'none' && comparison.gainsGoal === undefined)
    return plain(difference, joined([(yield* whyNothing(run, before, faults)) || tellResult(comparison), caveat]));
  // One run can speak against a changed rule, but not for it.
  if (!isWorse(difference) && hasDeparted(run) && !isSame(run.scenario.rules, scenario.rules))
    return plain('undecided', strings.oneRunOnly);

  const { path, steps } = yield* pathBetween(run, before, faults, (finding ?? changes.find(isNeutral))?.evidence);
  const rows = rowsOf(comparison, nextFault(run, faults));
  const setting = faults.length === 0 && tellSetting(run, before);
  const otherLine = faults.length > 0 && (tellOtherLine(run, before, faults) ?? tellOtherMessage(run, before, faults));
  const lead = (yield* tellLead(comparison, faults, steps)) || setting;
  const found = rows.length === 0 && finding !== undefined && firstSentences(finding.result, 1);
  const isTold = found && (found === caveat || (yield* findOutcome(run))?.brief.includes(found));
  return {
    faults,
    ...(yield* verdictOf(comparison, faults)),
    text: shortened(joined([lead, finding && otherLine, !isTold && found, caveat])),
    rows,
    path,
    steps: [...(setting ? [{ text: setting }] : []), ...steps, ...(otherLine ? [{ text: otherLine }] : [])],
    result: shortened(tellResult(comparison)),
  };
}

function* verdictOf(comparison: Comparison, faults: readonly number[]): Pieces<Pick<Effect, 'difference' | 'verdict'>> {
  const { difference, now, other, finding, avoided, changes, gainsGoal } = comparison;
  const { run } = now;
  if (finding === undefined && gainsGoal !== undefined) return { difference: 'undecided', verdict: labels.goal };
  if (finding?.summary?.topic === PROBE) return { difference, verdict: labels.outage };
  // A setting or a restart may improve a run. A fault only hides what is wrong with it.
  if (faults.every((index) => run.scenario.faults[index]?.kind === 'restart')) {
    if (difference === 'better' && !(avoided?.kind === 'broken' && keepsFlaws(run, other.run)))
      return { difference, verdict: labels.better };
    if (finding === undefined && !isBroken(now) && changes.some(({ kind }) => kind === 'faster'))
      return { difference: 'better', verdict: labels.faster };
  }
  if (difference === 'fine' && isWordedSheet(run.scenario))
    return { difference: 'undecided', verdict: labels.notJudged };
  // Green would mislead beside an outcome that is not green.
  const shown = difference === 'fine' && (yield* findOutcome(run))?.result !== 'fine' ? 'undecided' : difference;
  return { difference: shown, verdict: DIFFERENCE_WORDS[shown] };
}

function nextFault(run: Simulation, faults: readonly number[]): TrueTime {
  const timeOf = (index: number) => run.scenario.faults[index]?.at ?? 0;
  const last = faults.length === 0 ? Infinity : Math.max(...faults.map(timeOf));
  return Math.min(
    ...disturbances(run)
      .map(timeOf)
      .filter((at) => at > last),
  );
}
