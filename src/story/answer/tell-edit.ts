/** Puts an edit into the run's own moments. Where it starts no story, a verdict gets one reason. */

import * as strings from '#strings/effects.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { firstSentences, joined } from '../../core/base/words.ts';
import type { TrueTime } from '../../core/model/scenario.ts';
import { type Comparison, isBroken } from '../effects/compare-runs.ts';
import { isWorse, type Row } from '../effects/difference.ts';
import { ACTS, haveSame } from '../effects/reach-of-change.ts';
import { momentOfEvent, shortened, WEIGHTS } from '../moments/moment.ts';
import { findOutcome } from '../outcome/outcome.ts';
import { type Alignment, align } from '../path/alignment.ts';
import { chooseMoments } from './choose-moments.ts';
import { addedOrders, changesSetup, hasOrders } from './edits.ts';
import { type EventMoment, type News, newsIn, withoutNumbers } from './new-moments.ts';
import { momentsOfOrders } from './order-moments.ts';
import { tellOtherLine, tellOtherMessage } from './other-lines.ts';
import { breaksBefore, whyThisVerdict } from './reason.ts';
import { endsAlike, tellCaveat } from './tell-result.ts';

export interface Telling {
  /** In the order of time, each with the words that the player has there. */
  readonly moments: readonly { readonly at: TrueTime; readonly text: string }[];
  /** The moments stand in place of the verdict. */
  readonly isStory: boolean;
  /** The reason for the verdict, and what keeps it or the story from misleading. */
  readonly text: string;
}

type Sentences = readonly (string | false | undefined)[];

const MAX_COMPARED = 100;

export function* tellEdit(comparison: Comparison, faults: readonly number[], rows: readonly Row[]): Pieces<Telling> {
  const { difference, now, other, finding, avoided } = comparison;
  const { run } = now;
  const alignment = yield* align(run, other.run);
  const news = yield* newsIn(alignment.now, other.ahead ?? other.later ?? other.run, faults);
  const orders = addedOrders(run, other.run.scenario);
  const isOrdered = hasOrders(orders) && !changesSetup(run, other.run.scenario);
  const own = isOrdered ? momentsOfOrders(alignment.now, news, orders) : [];
  if (own.length > 0) return told(true, own, []);

  const actsAlike = yield* haveSame(ACTS, run.trace, other.run.trace);
  const moments = yield* chooseMoments(alignment, news, comparison);
  const isNew = (moment: EventMoment) => news.fresh.includes(moment);
  const isStory = moments.length > 1 && moments.some(isNew) && !actsAlike;
  const otherLine =
    finding && faults.length > 0 && (tellOtherLine(run, other.run, faults) ?? tellOtherMessage(run, other.run, faults));
  const caveat = caveatOf(comparison, faults, isStory);
  const lacking = (missing: EventMoment) => [
    strings.noLonger(missing.text),
    otherLine,
    avoided?.kind !== 'harm' && caveat,
  ];
  // A better run is explained by the harm that it is spared.
  const spared = difference === 'better' || avoided ? yield* missingMoments(alignment, comparison, news) : [];
  const harm = spared.find(({ weight }) => weight === 'harm');
  if (harm && !isWorse(difference)) return told(isStory, moments.slice(0, isStory ? 2 : 1), lacking(harm));
  if (isStory) return told(true, moments, [otherLine, caveat]);

  const outcome = (yield* findOutcome(run))?.brief ?? '';
  const one = moments.filter(({ text, result }) => result === 'broken' || !outcome.includes(text)).slice(0, 1);
  const weighty = one.filter(({ weight }) => weight === 'key' || weight === 'harm');
  if (breaksBefore(comparison, faults)) return told(false, weighty, [strings.breaksEarlier]);
  const reason = whyThisVerdict(
    comparison,
    faults,
    isWorseAtAll(comparison, rows, one[0]) || (faults.length === 0 && one.length > 0),
    outcome,
  );
  const explained = reason ? told(false, one.filter(isNew), [reason, otherLine, caveat]) : undefined;
  // For a deleted fault, what no longer happens comes first.
  if (explained && faults.length > 0) return explained;
  const hit = one.length === 0 && news.hit ? [news.hit] : one;
  if (one.length === 0 && actsAlike && !isWorse(difference))
    return explained ?? told(false, hit, [strings.nobodyReacts, caveat]);
  const missing = yield* missingReason(alignment, comparison, news, one[0], faults.length > 0);
  if (missing) return told(false, one, lacking(missing));
  const reworded =
    hit.length === 0 && faults.length === 0 && difference !== 'same' ? rewordedMoment(alignment, news) : undefined;
  return explained ?? told(false, reworded ? [reworded] : hit, [otherLine, caveat]);
}

function told(isStory: boolean, moments: readonly EventMoment[], sentences: Sentences): Telling {
  return {
    isStory,
    moments: moments.map(({ at, text }) => ({ at, text })).sort((a, b) => a.at - b.at),
    text: shortened(joined(sentences)),
  };
}

/** Also by too little for a verdict. A new moment with another result, such as another leader, counts too. */
function isWorseAtAll(
  { difference, changes }: Comparison,
  rows: readonly Row[],
  moment: EventMoment | undefined,
): boolean {
  const grows = changes.some(
    ({ row, summary }) => (summary?.size ?? 0) > 0 && rows.some(({ name }) => name === row.name),
  );
  return difference === 'slower' || grows || moment?.weight === 'harm' || (moment !== undefined && rows.length > 0);
}

/** Keeps the edit from getting the blame for old damage, or the credit for a hidden flaw. */
function caveatOf(comparison: Comparison, faults: readonly number[], isStory: boolean): string {
  const { difference, now, avoided } = comparison;
  // Without a story, the verdict says that the outcome is the same.
  if (difference === 'same' && !isBroken(now) && endsAlike(comparison))
    return isStory ? strings.sameOutcomeWithout : '';
  // A run whose work is stuck may lack the harm only because it gets no further.
  if (avoided?.kind === 'harm' && isWorse(difference)) return '';
  const caveat = tellCaveat(comparison);
  // "Without it" fits only an added fault.
  if (faults.length > 0) return caveat;
  if (avoided?.kind === 'harm') return strings.beforeTheEdit(firstSentences(avoided.result, 2));
  return caveat === strings.harmAnyway ? strings.wentWrongBefore : caveat;
}

/** A moment that no longer happens, and so explains the verdict. `shown` is the answer's one new moment. */
function* missingReason(
  alignment: Alignment,
  comparison: Comparison,
  news: News,
  shown: EventMoment | undefined,
  isFault: boolean,
): Pieces<EventMoment | undefined> {
  const { difference } = comparison;
  if (shown?.result === 'broken') {
    const missing = yield* missingMoments(alignment, comparison, news);
    return missing.findLast(({ weight, at }) => weight === 'key' && at <= shown.at);
  }
  // A fault that does no harm is not explained by what it prevents.
  if (difference !== 'better' && (shown !== undefined || isFault)) return undefined;
  const missing = yield* missingMoments(alignment, comparison, news);
  return missing.find(({ weight }) => weight !== 'harm' || !isWorse(difference));
}

/** The moments that only the other run has, the weightiest first. A protocol's own words come before a claim's. */
function* missingMoments({ other }: Alignment, { now }: Comparison, { all }: News): Pieces<readonly EventMoment[]> {
  const { fresh } = yield* newsIn(other, now.ahead ?? now.later ?? now.run, []);
  const rankOf = ({ weight, result }: EventMoment) => 2 * WEIGHTS.indexOf(weight) - Number(result !== undefined);
  // One of several alike would be quoted as if none were left.
  const left = new Set(all.map(({ title }) => withoutNumbers(title)));
  return fresh
    .filter(({ weight, title }) => weight !== 'detail' && !left.has(withoutNumbers(title)))
    .sort((a, b) => rankOf(b) - rankOf(a));
}

/** A setting may only change the numbers of a run. It shows in the weightiest sentence that reads differently. */
function rewordedMoment({ now, other }: Alignment, { all }: News): EventMoment | undefined {
  return all
    .filter(({ at }) => at > 0)
    .toSorted((a, b) => WEIGHTS.indexOf(b.weight) - WEIGHTS.indexOf(a.weight))
    .slice(0, MAX_COMPARED)
    .find(({ event, text }) => {
      const peer = now.peer(event);
      return peer === undefined || !text.includes(momentOfEvent(other.run, peer)?.text ?? '');
    });
}
