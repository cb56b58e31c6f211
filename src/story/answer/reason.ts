/** The one reason that follows a verdict. */

import * as strings from '#strings/effects.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { firstSentences, timeText } from '../../core/base/words.ts';
import type { Simulation } from '../../core/sim/engine/handle.ts';
import type { Comparison } from '../effects/compare-runs.ts';
import { isWorse } from '../effects/difference.ts';
import { tellMoot } from '../moments/tell-fault.ts';
import { lastDoneAt } from '../outcome/account.ts';
import { causeOf, firstUndone } from '../outcome/cause.ts';
import { firstBroken } from '../standing.ts';
import { whyOf } from '../why/why.ts';
import { addedFaults } from './edits.ts';
import { reasonFor, tellNoArrival } from './no-effect.ts';
import { beginOf } from './other-lines.ts';
import { whyUnused } from './settings.ts';
import { endsAlike } from './tell-result.ts';

/** For an edit after which every process does the same. */
export function* whyNothing(
  run: Simulation,
  before: Simulation,
  faults: readonly number[],
): Pieces<string | undefined> {
  const [index, second] = faults;
  const fault = run.scenario.faults[index ?? -1];
  if (index === undefined || fault === undefined) {
    const deleted = addedFaults(before, run.scenario);
    if (deleted.length === 0) return yield* whyUnused(run, before);
    const reason = yield* whyNothing(before, run, deleted);
    return reason && strings.didNothing(reason);
  }
  if (second !== undefined) return undefined;
  if (beginOf(run, index) === undefined) return firstSentences(tellMoot(run, fault), 2);
  const own = whyOf(run, before, faults, true)?.text;
  // A protocol knows best what its clocks are for.
  if (own && (fault.kind === 'skew' || (fault.kind === 'drift' && run.protocol.logicalClock))) return own;
  return tellNoArrival(run, before, index) ?? reasonFor(run, index, true) ?? own;
}

/** `isWorseAtAll`: something has got worse, if too little for a verdict. That enough processes remain then explains nothing. */
export function whyThisVerdict(
  comparison: Comparison,
  faults: readonly number[],
  isWorseAtAll: boolean,
): string | undefined {
  const { difference, now, other } = comparison;
  const why = (isTolerated: boolean) => whyOf(now.run, other.run, faults, isTolerated, isWorseAtAll)?.text;
  if (difference === 'better') return undefined;
  if (isWorse(difference)) return why(false) ?? (difference === 'slower' ? why(true) : tellNewFailure(comparison));
  // The damage differs, so that the fault is tolerated would be no reason.
  if (difference === 'same' && !endsAlike(comparison)) return why(false);
  if (faults.length > 0) return why(true) ?? tellEarlierWork(comparison, faults);
  const former = whyOf(other.run, now.run, addedFaults(other.run, now.run.scenario), true, isWorseAtAll)?.text;
  return former && strings.didNoHarm(former);
}

/** Whether the faults do nothing worse, and act only after a claim has broken. */
export function breaksBefore({ now: { run }, difference }: Comparison, faults: readonly number[]): boolean {
  const { at = null, type } = firstBroken(run) ?? {};
  return difference === 'same' && type === 'safety' && at !== null && at < startOf(run, faults);
}

/** The outcome gives the cause of the first job that fails. If the edit makes another one fail, that needs its own. */
function tellNewFailure({ now, finding }: Comparison): string | undefined {
  const { run, entries, status } = now;
  const first = firstUndone(entries.filter((one) => one.status === status));
  const cause = finding?.undone && causeOf(run, finding.undone);
  return cause && cause !== causeOf(run, first) ? cause : undefined;
}

function tellEarlierWork({ now }: Comparison, faults: readonly number[]): string | undefined {
  const { entries, status, run } = now;
  const at = lastDoneAt(now);
  const isOver = status === 'done' && entries.length > 0 && entries.every(({ work }) => !work.isOngoing);
  return isOver && at > 0 && at < startOf(run, faults) ? strings.workIsDoneEarlier(timeText(at)) : undefined;
}

/** When the first of the faults acts; 0 for any other edit. */
function startOf(run: Simulation, faults: readonly number[]): number {
  const begins = faults.flatMap((index) => beginOf(run, index) ?? []);
  return begins.length > 0 ? run.trace.at(Math.min(...begins)) : 0;
}
