/** The one reason that follows a verdict. */

import * as strings from '#strings/effects.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { firstSentences, joined, timeText } from '../../core/base/words.ts';
import { operationJobs } from '../../core/sim/define/work.ts';
import type { Simulation } from '../../core/sim/engine/handle.ts';
import type { Comparison } from '../effects/compare-runs.ts';
import { isWorse } from '../effects/difference.ts';
import { tellMoot } from '../moments/tell-fault.ts';
import { lastDoneAt } from '../outcome/account.ts';
import { causeOf } from '../outcome/cause.ts';
import { PROBE } from '../outcome/probe.ts';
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

/**
 * `isWorseAtAll`: something has got worse, if too little for a verdict. That enough processes remain then explains
 * nothing. `outcome` is told anyway.
 */
export function whyThisVerdict(
  comparison: Comparison,
  faults: readonly number[],
  isWorseAtAll: boolean,
  outcome: string,
): string | undefined {
  const { difference, now, other } = comparison;
  const why = (isTolerated: boolean) => whyOf(now.run, other.run, faults, isTolerated, isWorseAtAll)?.text;
  if (difference === 'better') return undefined;
  if (difference === 'slower') return why(false) ?? why(true);
  if (isWorse(difference)) return why(false) ?? tellNewFailure(comparison, outcome);
  // Beside more damage, that the fault is tolerated would be no reason.
  if (difference === 'same' && !endsAlike(comparison)) return why(false) ?? (isWorseAtAll ? undefined : why(true));
  if (faults.length > 0) return joined([tellEarlierWork(comparison, faults), why(true)]) || undefined;
  const former = whyOf(other.run, now.run, addedFaults(other.run, now.run.scenario), true, isWorseAtAll)?.text;
  return former && strings.didNoHarm(former);
}

/** Whether the faults do nothing worse, and act only after a claim has broken. */
export function breaksBefore({ now: { run }, difference }: Comparison, faults: readonly number[]): boolean {
  const { at = null, type } = firstBroken(run) ?? {};
  return difference === 'same' && type === 'safety' && at !== null && at < startOf(run, faults);
}

/** The outcome may be about other damage, or about a job that fails without the edit too. */
function tellNewFailure({ now, finding }: Comparison, outcome: string): string | undefined {
  const cause = finding?.undone && causeOf(now.run, finding.undone);
  return cause && !outcome.includes(cause.replace(/^[^:]*\d[^:]*: /, '')) ? cause : undefined;
}

/** The planned work, without what is ongoing, such as having a leader. */
function tellEarlierWork({ now }: Comparison, faults: readonly number[]): string | undefined {
  const entries = now.entries.filter(({ work }) => !work.isOngoing && work.id !== PROBE);
  const start = startOf(now.run, faults);
  const at = lastDoneAt({ ...now, entries });
  if (entries.length > 0 && entries.every(({ status }) => status === 'done') && at > 0 && at < start)
    return strings.workIsDoneEarlier(timeText(at));
  const jobs = operationJobs(now.run);
  const last = jobs.reduce(
    (most, { status, until = Infinity }) => Math.max(most, status === 'done' ? until : Infinity),
    0,
  );
  return jobs.length > 0 && last < start ? strings.requestsAreDoneEarlier(timeText(last)) : undefined;
}

/** When the first of the faults acts; 0 for any other edit. */
function startOf(run: Simulation, faults: readonly number[]): number {
  const begins = faults.flatMap((index) => beginOf(run, index) ?? []);
  return begins.length > 0 ? run.trace.at(Math.min(...begins)) : 0;
}
