/** Puts an edit into the run's own moments. Where it starts no story, a verdict gets one reason (docs/dev/moments.md). */

import * as strings from '#strings/effects.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { firstSentences, joined } from '../../core/base/words.ts';
import type { TrueTime } from '../../core/model/scenario.ts';
import type { Comparison } from '../effects/compare-runs.ts';
import { isWorse, type Row } from '../effects/difference.ts';
import { ACTS, haveSame } from '../effects/reach-of-change.ts';
import { shortened } from '../moments/moment.ts';
import { findOutcome } from '../outcome/outcome.ts';
import { type Alignment, align } from '../path/alignment.ts';
import { caveatOf, caveatOfOrders } from './caveats.ts';
import { chooseMoments } from './choose-moments.ts';
import { addedFaults, addedOrders, changesSetup, hasOrders } from './edits.ts';
import { type EventMoment, type News, newsIn } from './new-moments.ts';
import { momentsOfOrders } from './order-moments.ts';
import { tellOtherLine, tellOtherMessage } from './other-lines.ts';
import { missingMoments, rewordedMoment } from './other-moments.ts';
import { breaksBefore, tellFormerFailure, whyThisVerdict } from './reason.ts';
import { whyOfSetting } from './settings.ts';

export interface Telling {
  /** In the order of time, each with the words that the player has there. */
  readonly moments: readonly { readonly at: TrueTime; readonly text: string }[];
  /** The moments stand in place of the verdict. */
  readonly isStory: boolean;
  /** The reason for the verdict, and what keeps it or the story from misleading. */
  readonly text: string;
}

/** What is known about an edit. */
interface Findings {
  readonly comparison: Comparison;
  readonly faults: readonly number[];
  readonly rows: readonly Row[];
  readonly alignment: Alignment;
  readonly news: News;
  /** The most important first. */
  readonly moments: readonly EventMoment[];
  /** No process sends or decides anything differently. */
  readonly actsAlike: boolean;
}

export function* tellEdit(comparison: Comparison, faults: readonly number[], rows: readonly Row[]): Pieces<Telling> {
  const { difference, now, other, finding, avoided } = comparison;
  const { run } = now;
  const alignment = yield* align(run, other.run);
  const news = yield* newsIn(
    alignment.now,
    other.ahead ?? other.later ?? other.run,
    faults,
    finding?.undone ?? finding?.slowed,
  );
  const orders = addedOrders(run, other.run.scenario);
  const isOrdered = hasOrders(orders) && !changesSetup(run, other.run.scenario);
  const own = isOrdered ? momentsOfOrders(alignment.now, news, orders) : [];
  if (own.length > 0) return told(true, own, caveatOfOrders(comparison));

  const actsAlike = yield* haveSame(ACTS, run.trace, other.run.trace);
  const moments = yield* chooseMoments(alignment, news, comparison);
  const findings = { comparison, faults, rows, alignment, news, moments, actsAlike };
  const isStory = moments.length > 1 && moments.some((one) => news.fresh.includes(one)) && !actsAlike;
  // A sentence beside the moments leaves room for two of them.
  const beside = (reason: string) => withNotes(findings, isStory, moments.slice(0, isStory ? 2 : 1), reason);

  const ofSetting = whyOfSetting(run, other.run);
  if (ofSetting !== undefined) return beside(ofSetting);
  const mayBeSpared = !isWorse(difference) && (difference === 'better' || avoided !== undefined);
  const spared = mayBeSpared ? yield* missingMoments(alignment, comparison, news) : [];
  const harm = spared.find(({ weight }) => weight === 'harm');
  if (harm !== undefined) return beside(strings.noLonger(harm.text));
  // Where work gets done that was stuck, all its ordinary moments are new.
  const former = tellFormerFailure(comparison);
  if (former !== undefined) return withNotes(findings, false, moments.slice(0, 1), former);
  return isStory ? withNotes(findings, true, moments, undefined) : yield* tellVerdict(findings);
}

function* tellVerdict(findings: Findings): Pieces<Telling> {
  const { comparison, faults, rows, alignment, news, moments, actsAlike } = findings;
  const { difference, now } = comparison;
  const outcome = (yield* findOutcome(now.run))?.brief ?? '';
  const moment = moments.find(({ text, result }) => result === 'broken' || !outcome.includes(firstSentences(text, 1)));
  const tell = (reason: string | undefined, shown: EventMoment | undefined) =>
    withNotes(findings, false, shown ? [shown] : [], reason);
  const weighty = moment?.weight === 'key' || moment?.weight === 'harm' ? moment : undefined;
  if (breaksBefore(comparison, faults)) return told(false, weighty ? [weighty] : [], strings.breaksEarlier);

  const isFault = faults.length > 0;
  const reason = whyThisVerdict(comparison, faults, isWorseAtAll(comparison, rows, moment, isFault), outcome);
  // For a deleted fault, what no longer happens comes before its reason.
  const missing = (reason && isFault) || actsAlike ? undefined : yield* missingReason(findings, moment);
  if (missing) return tell(strings.noLonger(missing.text), moment);
  const beside = difference === 'same' ? weighty : moment;
  if (reason) return tell(reason, beside && news.fresh.includes(beside) ? beside : undefined);
  if (moment) return tell(undefined, moment);
  if (actsAlike && !isWorse(difference)) return tell(strings.nobodyReacts, news.hit);
  return tell(undefined, isFault || difference === 'same' ? news.hit : rewordedMoment(alignment, news));
}

function withNotes(
  { comparison, faults }: Findings,
  isStory: boolean,
  moments: readonly EventMoment[],
  reason: string | undefined,
): Telling {
  const { now, other, finding } = comparison;
  const otherLine =
    finding &&
    faults.length > 0 &&
    (tellOtherLine(now.run, other.run, faults) ?? tellOtherMessage(now.run, other.run, faults));
  const caveat = caveatOf(comparison, { isFault: faults.length > 0, isStory, hasReason: reason !== undefined });
  return told(isStory, moments, joined([reason, otherLine, caveat]));
}

function told(isStory: boolean, moments: readonly EventMoment[], text: string): Telling {
  return {
    isStory,
    moments: moments.map(({ at, text: words }) => ({ at, text: words })).sort((a, b) => a.at - b.at),
    text: shortened(text),
  };
}

/** Also by too little for a verdict. A new moment with another result, such as another leader, counts too. */
function isWorseAtAll(
  { difference, changes }: Comparison,
  rows: readonly Row[],
  moment: EventMoment | undefined,
  isFault: boolean,
): boolean {
  const isShown = (name: string) => rows.some((row) => row.name === name);
  if (difference === 'slower' || changes.some(({ row, summary }) => (summary?.size ?? 0) > 0 && isShown(row.name)))
    return true;
  return moment !== undefined && (moment.weight === 'harm' || rows.length > 0 || !isFault);
}

/** A moment that no longer happens, and so explains the verdict. `shown` is the answer's one new moment. */
function* missingReason(
  { alignment, comparison, news, faults }: Findings,
  shown: EventMoment | undefined,
): Pieces<EventMoment | undefined> {
  const { difference } = comparison;
  const breaks = shown?.result === 'broken';
  // A fault that does no harm is not explained by what it prevents.
  if (!breaks && difference !== 'better' && (shown !== undefined || faults.length > 0)) return undefined;
  const missing = yield* missingMoments(alignment, comparison, news);
  if (breaks) return missing.findLast(({ weight, at }) => weight === 'key' && at <= shown.at);
  const isTelling = ({ weight }: EventMoment) =>
    weight === 'harm'
      ? !isWorse(difference)
      : weight === 'key' ||
        difference !== 'fine' ||
        addedFaults(comparison.other.run, comparison.now.run.scenario).length > 0;
  return missing.find(isTelling);
}
