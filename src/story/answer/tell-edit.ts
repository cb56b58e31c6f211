/** Puts an edit into the run's own moments. Where it starts no story, a verdict gets one reason. */

import * as strings from '#strings/effects.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { firstSentences, joined } from '../../core/base/words.ts';
import type { TrueTime } from '../../core/model/scenario.ts';
import type { Comparison } from '../effects/compare-runs.ts';
import { isWorse, type Row } from '../effects/difference.ts';
import { ACTS, haveSame } from '../effects/reach-of-change.ts';
import { momentOfEvent, shortened, WEIGHTS } from '../moments/moment.ts';
import { type Alignment, align } from '../path/alignment.ts';
import { chooseMoments } from './choose-moments.ts';
import { addedOrders, changesSetup, hasOrders } from './edits.ts';
import { type EventMoment, type News, newsIn } from './new-moments.ts';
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

const MAX_COMPARED = 100;

export function* tellEdit(comparison: Comparison, faults: readonly number[], rows: readonly Row[]): Pieces<Telling> {
  const { difference, now, other, finding, avoided } = comparison;
  const { run } = now;
  const alignment = yield* align(run, other.run);
  const news = yield* newsIn(alignment.now, other.ahead ?? other.later ?? other.run, faults);
  const told = (
    isStory: boolean,
    moments: readonly EventMoment[],
    ...texts: readonly (string | false | undefined)[]
  ) => ({
    isStory,
    moments: moments.map(({ at, text }) => ({ at, text })),
    text: shortened(joined(texts)),
  });
  const orders = addedOrders(run, other.run.scenario);
  const ordered = hasOrders(orders) && !changesSetup(run, other.run.scenario);
  const own = ordered ? momentsOfOrders(alignment.now, news, orders) : [];
  if (own.length > 0) return told(true, own);

  const caveat = caveatOf(comparison, faults);
  const actsAlike = yield* haveSame(ACTS, run.trace, other.run.trace);
  const moments = yield* chooseMoments(alignment, news, comparison);
  const otherLine =
    finding && faults.length > 0 && (tellOtherLine(run, other.run, faults) ?? tellOtherMessage(run, other.run, faults));
  if (moments.length > 1 && !actsAlike) return told(true, moments, otherLine, caveat);

  const one = moments.slice(0, 1);
  if (breaksBefore(comparison, faults)) return told(false, one, strings.breaksEarlier);
  const reason = whyThisVerdict(comparison, faults, difference === 'slower' || rows.length + one.length > 0);
  // The verdict says that the outcome is the same.
  const note = !(difference === 'same' && endsAlike(comparison)) && caveat;
  if (reason) return told(false, one, reason, otherLine, note);
  const hit = news.hit ? [news.hit] : [];
  if (one.length === 0 && actsAlike && !isWorse(difference)) return told(false, hit, strings.nobodyReacts, note);
  // A fault that does no harm is not explained by what it prevents.
  const mayLack = difference === 'better' || difference === 'broken' || (one.length === 0 && faults.length === 0);
  const missing = mayLack ? yield* missingMoment(alignment, comparison) : undefined;
  if (missing) return told(false, one, strings.noLonger(missing), otherLine, avoided?.kind !== 'harm' && note);
  const shown = one[0] ?? news.hit ?? (faults.length === 0 ? rewordedMoment(alignment, news) : undefined);
  return told(false, shown ? [shown] : [], otherLine, note);
}

/** "Without it" fits only an added fault. */
function caveatOf(comparison: Comparison, faults: readonly number[]): string {
  const caveat = tellCaveat(comparison);
  if (faults.length > 0) return caveat;
  const { avoided } = comparison;
  if (avoided?.kind === 'harm') return strings.beforeTheEdit(firstSentences(avoided.result, 1));
  return caveat === strings.harmAnyway ? strings.wentWrongBefore : caveat;
}

/** The weightiest moment that only the other run has. */
function* missingMoment({ other }: Alignment, { now }: Comparison): Pieces<string | undefined> {
  const { fresh } = yield* newsIn(other, now.ahead ?? now.later ?? now.run, []);
  const [moment] = fresh
    .filter(({ weight, result }) => weight !== 'detail' && result === undefined)
    .sort((a, b) => WEIGHTS.indexOf(b.weight) - WEIGHTS.indexOf(a.weight));
  const told = moment ?? fresh.find(({ result }) => result === 'broken');
  return told?.text;
}

/** A setting may only change the numbers of a run. It shows in the weightiest sentence that reads differently. */
function rewordedMoment({ now, other }: Alignment, { all }: News): EventMoment | undefined {
  return all
    .toSorted((a, b) => WEIGHTS.indexOf(b.weight) - WEIGHTS.indexOf(a.weight))
    .slice(0, MAX_COMPARED)
    .find(({ event, text }) => {
      const peer = now.peer(event);
      return peer === undefined || !text.includes(momentOfEvent(other.run, peer)?.text ?? '');
    });
}
