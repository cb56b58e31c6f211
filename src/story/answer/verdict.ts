/** How an edit changes a run, in a word or two. */

import { areSameWords } from '#say';
import * as labels from '#strings/effect-labels.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { isWordedSheet } from '../../core/sim/strokes/stroke-lines.ts';
import { type Comparison, goesWrong, isBroken, keepsFlaws } from '../effects/compare-runs.ts';
import { DIFFERENCE_WORDS, type Difference } from '../effects/difference.ts';
import { riskOf } from '../outcome/doubt.ts';
import { findOutcome } from '../outcome/outcome.ts';
import { PROBE } from '../outcome/probe.ts';
import { endsAlike } from './tell-result.ts';

export interface Verdict {
  readonly difference: Difference;
  /** Empty for an action, or the removal of a request, that makes nothing worse. */
  readonly verdict: string;
  /** Set where the verdict says more than the difference. */
  readonly nuance?: 'outage' | 'better' | 'faster';
}

/** `isBlameless`: the damage needs a broken assumption, which the edit has not brought. */
export function* verdictOf(comparison: Comparison, faults: readonly number[], isBlameless: boolean): Pieces<Verdict> {
  const { difference, now, other, finding, avoided, changes, gainsGoal } = comparison;
  const { run } = now;
  const outcome = yield* findOutcome(run);
  if (finding === undefined && gainsGoal !== undefined) return { difference: 'undecided', verdict: labels.goal };
  const isAllDone = now.entries.every(({ work, status }) => status !== 'short' || work.isReadiness);
  if (finding?.summary?.topic === PROBE || (difference === 'stuck' && isAllDone && now.status === 'short'))
    return { difference, verdict: labels.outage, nuance: 'outage' };
  if (isBlameless && !goesWrong(other) && (difference === 'broken' || difference === 'harm'))
    return { difference, verdict: labels.exposes };
  if (difference === 'same' && endsAlike(comparison)) return { difference, verdict: labels.sameOutcome };
  const isRepair = faults.every((index) => run.scenario.faults[index]?.kind === 'restart');
  if (outcome?.doubt === 'lucky' && (difference === 'fine' || (difference === 'better' && isRepair)))
    return { difference: 'lucky', verdict: difference === 'fine' && wasLucky(comparison) ? labels.fine : labels.lucky };
  // A setting or a restart may improve a run. A fault only hides what is wrong with it.
  if (isRepair) {
    if (difference === 'better' && !(avoided?.kind === 'broken' && keepsFlaws(run, other.run)))
      return { difference, verdict: labels.better, nuance: 'better' };
    if (finding === undefined && !isBroken(now) && changes.some(({ kind, job }) => kind === 'faster' && job))
      return { difference: 'better', verdict: labels.faster, nuance: 'faster' };
  }
  if (difference === 'fine' && isWordedSheet(run.scenario))
    return { difference: 'undecided', verdict: labels.notJudged };
  if (difference === 'fine' && outcome?.doubt === 'undone') return { difference: 'undecided', verdict: labels.fine };
  // Green would mislead beside an outcome that is not green.
  const shown = difference === 'fine' && outcome?.result !== 'fine' ? 'undecided' : difference;
  return { difference: shown, verdict: DIFFERENCE_WORDS[shown] };
}

/** Whether the run needed the same luck before, so that its luck has nothing to do with the edit. */
export function wasLucky({ now, other }: Comparison): boolean {
  const [risk, former] = [now, other].map(({ run, told }) => riskOf(run, told)?.text);
  return risk !== undefined && areSameWords(risk, former) && !goesWrong(other);
}
