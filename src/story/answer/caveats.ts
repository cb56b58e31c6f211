/** Sentences that keep an edit from getting the blame for old damage, or the credit for a hidden flaw. */

import type { Words } from '#say';
import * as answer from '#strings/answer.ts';
import * as strings from '#strings/effects.ts';
import { firstSentences } from '../../core/base/words.ts';
import { flawsInForce } from '../departures.ts';
import { type Comparison, isBroken, onlyBrokenIn } from '../effects/compare-runs.ts';
import { isWorse } from '../effects/difference.ts';
import { harmfulFlaws } from '../outcome/doubt.ts';
import { endsAlike, tellCaveat } from './tell-result.ts';

export function caveatOf(comparison: Comparison, isFault: boolean, hasReason: boolean): Words {
  const { difference, now, other, avoided } = comparison;
  // The verdict says that the outcome is the same.
  if (difference === 'same' && !isBroken(now) && endsAlike(comparison)) return '';
  if (avoided?.kind === 'harm') {
    // A run whose work is stuck may lack the harm only because it gets no further.
    if (hasReason || isWorse(difference)) return '';
    return (isFault ? strings.withoutIt : strings.beforeTheEdit)(firstSentences(avoided.result, 2));
  }
  const caveat = tellCaveat(comparison);
  if (caveat === answer.sameClaimBreaks && onlyBrokenIn(now, other)) return strings.anotherBreaks;
  if (caveat === strings.harmAnyway && difference !== 'harm' && endsAlike(comparison))
    return strings.sameOutcomeWithout;
  if (caveat === strings.harmAnyway && !isFault) return strings.wentWrongBefore;
  if (caveat !== answer.hidesFlaw) return caveat;
  // A setting may switch off the part of the algorithm that has the flaw.
  const [flaw, second] = flawsInForce(now.run);
  if (flaw !== undefined && flaw.breaks.length > 0 && harmfulFlaws(now.run, now.told).length === 0) return '';
  return flaw === undefined || second !== undefined ? caveat : answer.hidesThisFlaw(flaw.title);
}

/** For a request or an action. */
export function caveatOfOrders({ now, other, difference }: Comparison): string {
  if (isBroken(now) && onlyBrokenIn(now, other) === undefined) return answer.sameClaimBreaks;
  return difference === 'same' ? strings.wentWrongBefore : '';
}
