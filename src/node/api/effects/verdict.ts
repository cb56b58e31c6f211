/** A comparison in the released terms: its kind, its verdict, and the sentences of its result. */

import * as strings from '#strings/effects.ts';
import { present } from '../../../core/base/assert.ts';
import { joined } from '../../../core/base/words.ts';
import {
  type Comparison,
  type Finding,
  goesWrong,
  hasLateJob,
  isBroken,
  isUnjudged,
  keepsFlaws,
  ofChange,
  onlyBrokenIn,
  tellAvoided,
} from '../../../story/effects/compare-runs.ts';
import { isNeutral, peerOf } from '../../../story/effects/compare-work.ts';
import type { Difference, EffectSummary } from '../../../story/effects/difference.ts';
import type { Account, Entry } from '../../../story/outcome/account.ts';
import { tellEntries, tellLater } from '../../../story/outcome/tell-account.ts';
import type { Evidence } from '../../../story/path/path.ts';
import { datedFinding, findingOf } from '../../../story/standing.ts';
import type { Effect, EffectKind, EffectVerdict } from './effect.ts';

export interface Judged extends Pick<Effect, 'kind' | 'verdict' | 'result'> {
  readonly summary?: EffectSummary | undefined;
  readonly evidence?: Evidence | undefined;
  /** What the other run does instead. */
  readonly remark?: string | undefined;
  /** The other run has damage that this one lacks. */
  readonly isHiding?: boolean;
}

/** `mayImprove`: the change may be meant to improve the run, as a restart is. */
export function judge(comparison: Comparison, mayImprove: boolean): Judged {
  const found = judgeWork(comparison, mayImprove);
  if (comparison.gainsGoal === undefined) return found;
  const goal = comparison.gainsGoal ? strings.goalNeedsIt : strings.goalWithoutIt;
  // Where the work does not differ, the goal is the only news.
  const isPlain = found.kind === 'absorbed' || found.kind === 'none';
  return isPlain ? { ...found, verdict: 'goal', result: goal } : { ...found, result: joined([found.result, goal]) };
}

function judgeWork(comparison: Comparison, mayImprove: boolean): Judged {
  const { difference, now, other, finding, avoided, changes } = comparison;
  const kind = kindOf(difference);
  if (kind === 'none') return { kind, verdict: kind, result: strings.nothingChanges };
  const slower = ofChange(now, changes, 'slower');
  if (finding && kind === 'better') {
    const result = joined([
      finding.result,
      slower && strings.withIt(slower.result),
      goesWrong(now) && strings.stillGoesWrong,
    ]);
    const isStillFlawed = avoided?.kind === 'broken' && keepsFlaws(now.run, other.run);
    return { ...finding, kind, verdict: mayImprove && !isStillFlawed ? 'better' : 'hides', result, isHiding: true };
  }
  if (finding && kind !== 'slower') {
    const { entries, undone } = finding;
    // Nobody has asked for this work yet.
    const isOutage = entries !== undefined && undone?.from === now.run.reached && undone.process === undefined;
    const remark = avoided
      ? tellHidden(now, other, avoided)
      : tellInstead(other, finding) || (isOutage ? slower?.result : '');
    return { ...finding, kind, verdict: isOutage ? 'outage' : kind, remark, isHiding: avoided !== undefined };
  }
  const rest = tellRest(comparison);
  const isHarmed = isBroken(now) || now.told?.result === 'allowed';
  const anyway = goesWrong(now) && (avoided || !goesWrong(other) ? rest : isHarmed && strings.harmAnyway);
  if (finding) {
    const less = changes.find(({ summary }) => summary?.topic && summary.size < 0)?.text;
    return { ...finding, kind, verdict: kind, result: joined([finding.result, less, anyway]) };
  }
  const faster = mayImprove && !isBroken(now) && changes.find((one) => one.kind === 'faster');
  if (faster) return { ...faster, kind: 'better', verdict: 'faster', result: joined([faster.text, anyway]) };
  const change = changes.find(isNeutral);
  return {
    kind,
    verdict: verdictOfEqual(now, other, mayImprove),
    result: joined([!isHarmed && change?.text, rest]),
    evidence: change?.kind === 'faster' ? undefined : change?.evidence,
  };
}

function verdictOfEqual(now: Account, other: Account, mayImprove: boolean): EffectVerdict {
  if (goesWrong(now)) return goesWrong(other) ? 'fails-anyway' : 'undecided';
  if (goesWrong(other)) return mayImprove ? 'better' : 'hides';
  if (now.told?.result === 'open' || (now.status === 'pending' && now.later === undefined)) return 'undecided';
  return mayImprove ? 'same' : 'absorbed';
}

/** What the other run has in place of this loss. */
function tellInstead(other: Account, { kind, summary, entries }: Finding): string {
  if (entries !== undefined) return tellWorkInstead(other, entries);
  if (kind !== 'broken') return '';
  const later = other.run.verdicts.find(({ claim, holds }) => claim === summary?.topic && holds === false);
  if (later !== undefined) return strings.breaksAlike(datedFinding(other.run, later));
  return other.told?.result === 'allowed' ? strings.withoutIt(other.told.text) : '';
}

function tellWorkInstead(other: Account, entries: readonly Entry[]): string {
  // The verdict rests on how the work stands after running on, so work that is only late there is not held against it.
  const peers = entries.flatMap((one) => peerOf(one, other) ?? []);
  const before = tellEntries(peers.filter((one) => one.status === 'short' && !hasLateJob(one)));
  if (before !== '' && before !== tellEntries(entries)) return strings.withoutIt(before);
  return peers.some(({ status }) => status === 'short') ? strings.harmAnyway : '';
}

function tellHidden(now: Account, other: Account, avoided: Finding): string {
  return joined([tellAvoided(avoided), isUnjudged(now, other) && tellUndecided(now, other)]);
}

/** Why a claim that only the other run breaks is undecided here, if it is. */
function tellUndecided(now: Account, other: Account): string {
  const claim = onlyBrokenIn(other, now)?.claim;
  const undecided = now.run.verdicts.find((one) => one.claim === claim && one.holds === null);
  return undecided ? joined([strings.onlyExcuses, undecided.message && findingOf(now.run, undecided)]) : '';
}

/** How a run ends that is no better and no worse. */
function tellRest({ now, other, avoided }: Comparison): string {
  if (avoided !== undefined)
    return joined(
      isBroken(now)
        ? [tellHidden(now, other, avoided), strings.anotherBreaks]
        : [strings.harmAnyway, tellUndecided(now, other)],
    );
  const broken = now.run.verdicts.find(({ holds }) => holds === false);
  if (broken !== undefined) {
    const before = present(
      other.run.verdicts.find(({ claim }) => claim === broken.claim),
      'verdict',
    );
    const finding = datedFinding(now.run, broken);
    const usual = datedFinding(other.run, before);
    return joined([finding !== usual && finding, strings.breaksAlike(usual)]);
  }
  if (now.told?.result === 'allowed')
    return now.told.text === other.told?.text ? strings.eitherWay(now.told.text) : strings.harmAnyway;
  const [short = '', before = ''] = [now, other].map(({ entries }) =>
    tellEntries(entries.filter(({ status }) => status === 'short')),
  );
  if (short !== before)
    return joined([short, before !== '' && strings.withoutIt(before), short === '' && strings.workIsDropped]);
  if (short !== '') return strings.eitherWay(short);
  if (now.status === 'pending' && tellEntries(now.entries) === tellEntries(other.entries))
    return strings.eitherWay(tellEntries(now.entries));
  if (now.told?.result === 'open') return now.told.text;
  const planned = now.entries.filter(({ work }) => !work.isOngoing);
  if (planned.length > 1 && now.status === 'done') return strings.allDone;
  return (
    joined([tellEntries(planned.length > 0 ? planned : now.entries), tellLater(now, now.entries)]) ||
    strings.noClaimBreaks
  );
}

export function kindOf(difference: Difference): EffectKind {
  const isAbsorbed =
    difference === 'fine' || difference === 'lucky' || difference === 'same' || difference === 'undecided';
  return isAbsorbed ? 'absorbed' : difference;
}
