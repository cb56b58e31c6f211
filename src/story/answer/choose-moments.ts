/** Chooses the moments of an answer, backwards from its result (docs/dev/moments.md). */

import type { Pieces } from '../../core/base/pieces.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import type { Weight } from '../../core/sim/protocol/telling.ts';
import type { Job } from '../../core/sim/protocol/work.ts';
import type { Comparison } from '../effects/compare-runs.ts';
import { handlerOf } from '../find-messages.ts';
import { momentOfEvent, WEIGHTS } from '../moments/moment.ts';
import type { Alignment } from '../path/alignment.ts';
import { ownEvents, type Point, traceBack } from '../path/way.ts';
import { setOffBy, startOf, waitedFor } from './causal-chains.ts';
import { handoverIn } from './handover.ts';
import { type EventMoment, type News, withoutNumbers } from './new-moments.ts';

const MAX_MOMENTS = 3;

type Moments = readonly EventMoment[];

/** Collects moments of different kinds, the most wanted first. */
export class Selection {
  readonly chosen: EventMoment[] = [];

  /** Takes at most `count` of the candidates, and only while fewer than `room` are chosen. */
  take(candidates: readonly (EventMoment | undefined)[], count = MAX_MOMENTS, room = MAX_MOMENTS): void {
    const most = Math.min(this.chosen.length + count, room);
    for (const one of candidates)
      if (one && this.chosen.length < most && !this.chosen.some((other) => isOfOneKind(one, other)))
        this.chosen.push(one);
  }
}

function isOfOneKind(a: EventMoment, b: EventMoment): boolean {
  return a.at === b.at || withoutNumbers(a.title) === withoutNumbers(b.title);
}

/** For an edit of faults or settings. The most important moment comes first. */
export function* chooseMoments(alignment: Alignment, news: News, comparison: Comparison): Pieces<Moments> {
  const { now } = alignment;
  // The edit's own moment repeats its name, so it only fills a gap.
  const fresh = news.fresh.filter((one) => one !== news.begin);
  const { finding, changes } = comparison;
  // A harm that the run gets over is not its result.
  const isHarmed = comparison.now.told?.result === 'allowed' || finding?.kind === 'harm';
  const damage = fresh.find(({ result }) => result === 'broken') ?? (isHarmed ? ofWeight('harm', fresh)[0] : undefined);
  const handover = handoverIn(now.run, news);
  const evidence = (finding ?? changes[0])?.evidence;
  const last = evidence?.events.at(-1);
  const side = evidence?.run === now.run ? now : alignment.other;
  const end = damage ? { side: now, event: damage.event } : last === undefined ? undefined : { side, event: last };
  // What follows the result is none of its causes.
  const early = fresh.filter(({ at }) => end?.side !== now || at <= now.run.trace.at(end.event));
  const causesOf = (point: Point | undefined) => causesAmong(early, alignment, point);
  const deposing = handover?.end ?? handover?.start;
  const causes = yield* causesOf(end);
  const deposers = yield* causesOf(deposing && { side: now, event: deposing.event });
  const suffering = sufferingOf(
    alignment,
    news,
    finding?.undone ?? finding?.slowed,
    end?.side === now ? last : undefined,
  );

  const selection = new Selection();
  selection.take([damage]);
  if (finding?.undone) selection.take(suffering, 1);
  if (damage) selection.take(ofWeight('key', causes).toReversed(), 1);
  if (handover && (!damage || early.includes(handover.start))) selection.take([handover.start, handover.end]);
  if (handover?.end) selection.take(deposers, 1);
  selection.take(ofWeight('harm', early), 1);
  selection.take(suffering, handover ? 1 : 2);
  selection.take(deposers, 1);
  selection.take([...ofWeight('key', causes).toReversed(), ...causes.slice(0, 1), ...ofWeight('key', early)]);
  selection.take([
    ...causes.toReversed(),
    ...ofWeight('turn', early).filter((one) => now.likeness(one.event) === 'new'),
  ]);
  selection.take([...ofWeight('turn', early), news.begin, ...(finding ? [] : ofWeight('key', fresh))], 2, 2);
  selection.take([...ofWeight('harm', fresh), ...ofWeight('key', fresh), ...ofWeight('turn', fresh)], 1, 1);
  return selection.chosen;
}

function ofWeight(weight: Weight, moments: Moments): Moments {
  return moments.filter((one) => one.weight === weight);
}

/** The moments on the way to a point, in order. Of a moment that repeats, the first is told. */
function* causesAmong(moments: Moments, alignment: Alignment, point: Point | undefined): Pieces<Moments> {
  if (point === undefined) return [];
  const { trace } = alignment.now.run;
  const times = new Set(ownEvents(alignment, yield* traceBack(alignment, point)).map((id) => trace.at(id)));
  const firstLike = (one: EventMoment) =>
    ofWeight('turn', moments).find(({ title }) => title === one.title && one.weight !== 'key') ?? one;
  return moments.filter(({ at }) => times.has(at)).map(firstLike);
}

/** What happens to a job that is late or never done, the most telling first. `end` is the event that finishes it. */
function sufferingOf({ now, other }: Alignment, news: News, job: Job | undefined, end: EventId | undefined): Moments {
  if (job === undefined) return [];
  const { trace, reached } = now.run;
  const isDifferent = (one: EventMoment) => {
    const peer = now.peer(one.event);
    const usual = peer === undefined ? undefined : momentOfEvent(other.run, peer);
    return news.fresh.includes(one) || withoutNumbers(usual?.text ?? '') !== withoutNumbers(one.text);
  };
  if (job.status === 'done') {
    const waits = waitedFor(trace, end ?? -1, job.readyAt ?? job.from);
    const waitOf = ({ event }: EventMoment) => waits.get(handlerOf(trace, event)) ?? 0;
    return news.all.filter((one) => waitOf(one) > 0 && isDifferent(one)).sort((a, b) => waitOf(b) - waitOf(a));
  }
  const start = startOf(trace, job);
  const events = start === undefined ? new Set() : setOffBy(now, start, job.until ?? reached);
  // A client's retries say less than what a server makes of them.
  const rankOf = (one: EventMoment) =>
    2 * WEIGHTS.indexOf(one.weight) + 3 * Number(one.process !== job.process) + Number(news.fresh.includes(one));
  return news.all.filter((one) => events.has(one.event) && isDifferent(one)).sort((a, b) => rankOf(b) - rankOf(a));
}
