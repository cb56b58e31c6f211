/** The few things that differ most between two runs, each as before and now. */

import { alreadySays, areSameWords, type Words } from '#say';
import * as strings from '#strings/answer.ts';
import { abridged, asSentence, firstSentences, joined, timeText, withoutStop } from '../../core/base/words.ts';
import type { TrueTime } from '../../core/model/scenario.ts';
import type { Simulation } from '../../core/sim/engine/handle.ts';
import { type Comparison, goesWrong, isBroken, onlyBrokenIn } from '../effects/compare-runs.ts';
import { type Change, changedWaits, isNeutral, lessDoneIn, peerOf } from '../effects/compare-work.ts';
import type { Row } from '../effects/difference.ts';
import { gainedIn } from '../effects/work-gained-or-failed.ts';
import { disturbances } from '../origin.ts';
import type { Account, Entry } from '../outcome/account.ts';
import { tellEntries } from '../outcome/tell-account.ts';
import { shownClaims } from '../standing.ts';
import { addedOrders } from './edits.ts';

const MAX_ROWS = 2;
const FEW_OPERATIONS = 8;

/** A sentence that the `outcome` has is left out of its row. */
export function rowsOf(comparison: Comparison, faults: readonly number[], outcome: Words): readonly Row[] {
  const work = workRows(comparison, outcome);
  const major = [...claimRows(comparison), ...goalRows(comparison), ...work];
  // A wait before the next fault is surely not that fault's.
  const early = changedWaits(comparison.now, comparison.other, nextFault(comparison.now.run, faults));
  const minor = shownChanges(comparison, major.length > 0, faults.length > 0).map(
    (change) => (early.find(({ name, kind }) => name === change.name && kind === change.kind) ?? change).row,
  );
  const rows = [...major, ...minor].filter(({ before, now }) => before !== now && now !== strings.notJudged);
  const told = rows.filter((row) => work.some((one) => one === row && one.isTold));
  const before = withoutStop(joined(told.map((row) => asSentence(row.before))));
  const rest = rows.filter((row) => !told.includes(row));
  return [...(told.length > 0 ? [{ name: '', before, now: '' }] : []), ...rest].slice(0, MAX_ROWS);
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

function claimRows({ now, other, finding }: Comparison): readonly Row[] {
  // The outcome tells a claim that only this run breaks.
  const isEarlier = finding?.kind === 'broken' && onlyBrokenIn(now, other) === undefined;
  const broken = isEarlier ? finding.summary?.topic : undefined;
  const monitors = [...now.run.protocol.monitors, ...other.run.protocol.monitors];
  const saved = onlyBrokenIn(other, now)?.claim;
  return [broken, saved].flatMap((claim) => {
    const monitor = monitors.find(({ id }) => id === claim);
    if (monitor === undefined) return [];
    const name = strings.quoted(withoutStop(abridged(firstSentences(monitor.claim, 1), 200)));
    return [{ name, before: standingIn(other, monitor.id), now: standingIn(now, monitor.id) }];
  });
}

function standingIn({ run }: Account, claim: string): string {
  const { standing = 'inapplicable', verdict } = shownClaims(run).find((one) => one.verdict.claim === claim) ?? {};
  if (standing === 'broken') return strings.brokenAt(timeText(verdict?.at ?? run.reached));
  return standing === 'holds' || standing === 'warning' ? strings.holds : strings.notJudged;
}

function goalRows({ gainsGoal }: Comparison): readonly Row[] {
  const word = (isReached: boolean) => (isReached ? strings.reached : strings.notReached);
  return gainsGoal === undefined ? [] : [{ name: strings.goal, before: word(!gainsGoal), now: word(gainsGoal) }];
}

/** Work counts only if one run does less of it for good. Its sentence also differs by where a run happens to end. */
function workRows({ now, other }: Comparison, outcome: Words): readonly (Row & { readonly isTold: boolean })[] {
  const differing = [...lessDoneIn(now, other), ...gainedIn(now, other)].map(({ work }) => work.id);
  const tell = (entry: Entry, sentences: number) => firstSentences(tellEntries([entry]), sentences);
  return now.entries.flatMap((entry) => {
    const peer = peerOf(entry, other);
    if (!peer || !differing.includes(entry.work.id)) return [];
    const sentences = areSameWords(tell(peer, 1), tell(entry, 1)) ? 2 : 1;
    const cell = (one: Entry) => withoutStop(String(tell(one, sentences)));
    return [{ name: '', before: cell(peer), now: cell(entry), isTold: alreadySays(outcome, tell(entry, sentences)) }];
  });
}

/** Where work stops, counts fall and waits shorten for that reason alone. So a number is shown only if it decides, or counts more harm. */
function shownChanges(
  { now, other, finding, changes }: Comparison,
  hasMajor: boolean,
  isFault: boolean,
): readonly Change[] {
  const deciding = changes.find(({ text }) => text === finding?.result);
  if (finding?.kind === 'slower') {
    const lessHarm = changes.find(({ kind }) => kind === 'better');
    return [deciding, lessHarm].filter((one) => one !== undefined);
  }
  if (deciding !== undefined) return [deciding];
  if (hasMajor) return [];
  if (finding !== undefined) return changes.filter(({ kind }) => kind === finding.kind).slice(0, 1);
  const harms = changes.filter(({ summary }) => summary?.topic && summary.size !== 0);
  const harm = harms.find(({ summary }) => (summary?.size ?? 0) > 0) ?? harms[0];
  if (harm !== undefined && goesWrong(now))
    return [harm, ...changes.filter(({ kind }) => kind === 'faster').slice(0, 1)];
  // After a setting, this is the verdict.
  const faster = changes.find(({ kind, job }) => kind === 'faster' && job);
  if (faster !== undefined && !isFault && !isBroken(now)) return [faster];
  // Among many operations, an answer or a wait differs as soon as anything shifts them.
  const isShifted =
    now.run.trace.operations.length > FEW_OPERATIONS ||
    addedOrders(now.run, other.run.scenario).requests.some(({ op }) => op === 'read');
  const neutral = changes.filter((one) => isNeutral(one) && !(isShifted && one.kind === 'absorbed' && one.evidence));
  return goesWrong(now) || goesWrong(other) ? [] : neutral.slice(0, 1);
}
