/** What a comparison has found, in sentences that need no path. */

import { alreadySays, type Words } from '#say';
import * as strings from '#strings/answer.ts';
import { harmAnyway, withoutIt } from '#strings/effects.ts';
import { firstSentences, joined } from '../../core/base/words.ts';
import { type Comparison, goesWrong, isBroken, isUnjudged, keepsFlaws } from '../effects/compare-runs.ts';
import type { Account } from '../outcome/account.ts';
import { tellEntries } from '../outcome/tell-account.ts';
import { firstBroken } from '../standing.ts';

export function tellResult(comparison: Comparison): Words {
  const { difference, finding, now } = comparison;
  if (difference === 'none') return strings.allActAlike;
  const caveat = tellCaveat(comparison);
  return joined([finding?.result, !alreadySays(finding?.result ?? '', caveat) && caveat]) || tellEntries(now.entries);
}

/** Keeps a hidden flaw from looking like a cure, and old damage from looking new. */
export function tellCaveat({ difference, now, other, finding, avoided }: Comparison): Words {
  if (avoided?.kind === 'broken' && !isBroken(now))
    return keepsFlaws(now.run, other.run) && !isUnjudged(now, other) ? strings.hidesFlaw : '';
  if (avoided?.kind === 'harm') return withoutIt(firstSentences(avoided.result, 2));
  if (isBroken(now) && isBroken(other)) {
    const { claim } = firstBroken(now.run) ?? {};
    const isShared = other.run.verdicts.some((one) => one.claim === claim && one.holds === false);
    return isShared ? strings.sameClaimBreaks : strings.someClaimBreaks;
  }
  if (!goesWrong(now) || !goesWrong(other) || difference === 'same') return '';
  // Beside new damage, this would read as an excuse.
  return !finding || difference === 'slower' || tellDamage(now) === tellDamage(other) ? harmAnyway : '';
}

function tellDamage({ told, entries }: Account): string {
  const short = entries.filter(({ status }) => status === 'short');
  return String(joined([told?.result === 'allowed' && told.text, tellEntries(short)]));
}

/** Whether both runs have the same damage, in the same words. */
export function endsAlike({ now, other }: Comparison): boolean {
  const claimsOf = ({ run }: Account) => run.verdicts.flatMap(({ claim, holds }) => (holds === false ? claim : []));
  return claimsOf(now).join() === claimsOf(other).join() && tellDamage(now) === tellDamage(other);
}
