/** The path from an edit to its result: what it hits, and who reacts (docs/effects.md). */

import type { Pieces } from '../../core/base/pieces.ts';
import type { TrueTime } from '../../core/model/scenario.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { eventsOfKind } from '../../core/sim/define/work.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { handlerOf } from '../find-messages.ts';
import { type Alignment, align, hasSameChances } from './alignment.ts';
import { tellStart } from './first-difference.ts';
import { type Hit, hitOf } from './hit.ts';
import { newsOf, type Reaction, reactionAt, repairOf, weightiest } from './reactions.ts';
import { ownEvents, type Point, shiftOf, timeOf, traceBack } from './way.ts';

/** Where a result shows. */
export interface Evidence {
  /** The edited run; or the other one, for something that only happens there. */
  readonly run: Simulation;
  /** Empty: the result is a number or a state at the end, and the run's weightiest news stands for it. */
  readonly events: readonly EventId[];
  /** The result's own sentence tells these events. */
  readonly isTold?: boolean;
}

export interface PathStep {
  /** Absent for something that does not happen. */
  readonly event?: EventId | undefined;
  readonly text: string;
}

export interface Path {
  readonly path: readonly EventId[];
  readonly steps: readonly PathStep[];
}

/** A long way repeats itself, so only its two ends are read. */
const MAX_POINTS = 24;
/** In letters. Beyond it, a path tells one reaction instead of two. */
const MAX_REACTIONS = 260;

/** The result, and the way to it. */
interface Trail {
  readonly alignment: Alignment;
  readonly evidence: Evidence | undefined;
  readonly result: Point | undefined;
  /** The news that stands for a result without events. */
  readonly main: Reaction | undefined;
  readonly news: readonly Reaction[];
  readonly way: readonly Point[];
  /** No cause comes later. */
  readonly until: TrueTime;
}

/** `faults`: those that `other` lacks; none after another kind of edit. Without `evidence`, no result is better or worse. */
export function* pathBetween(
  run: Simulation,
  other: Simulation,
  faults: readonly number[],
  evidence: Evidence | undefined,
): Pieces<Path> {
  const { trace, scenario } = run;
  if (!hasSameChances(scenario, other.scenario)) return { path: [], steps: [] };
  const alignment = yield* align(run, other);
  const applied = eventsOfKind(trace, 'fault').filter(
    (id) => faults.includes(trace.subject(id)) && trace.word(id) === 'begin',
  );
  // A crash can make earlier work count as done, by removing a process that lacks it. That shows only at the end.
  const isEarlier = evidence?.run === run && !evidence.isTold && evidence.events.every((id) => id < (applied[0] ?? 0));
  const trail = yield* trailOf(alignment, isEarlier ? { run, events: [] } : evidence);
  const { way, until, main } = trail;
  const isInTime = (id: EventId) => trace.at(id) <= until;
  const begins = applied.filter(isInTime);
  const begin = begins.find((id) => trace.subject(id) === faults[0]) ?? begins[0];
  const fault = begin === undefined ? undefined : scenario.faults[trace.subject(begin)];
  const hit =
    fault && begin !== undefined
      ? hitOf({
          ...alignment,
          fault,
          begin,
          way,
          until: main ? timeOf(main) : until,
        })
      : faults.length === 0
        ? tellStart(alignment, way)
        : undefined;

  // Among several faults, a further loss may be another one's.
  const reactions = (yield* reactionsOn(trail, hit)).filter(
    ({ event }) => faults.length < 2 || trace.kind(event) !== 'lost',
  );

  const event = hit?.events.findLast(isInTime) ?? begin;
  const steps = [
    ...(hit ? [{ ...(event !== undefined && { event }), text: hit.text }] : []),
    ...reactions.map(({ event, text }) => ({ event, text })),
  ];
  const events = new Set([...begins, ...(hit?.events ?? []), ...ownEvents(alignment, [...way, ...reactions])]);
  return { steps, path: [...events].filter(isInTime).sort((a, b) => a - b) };
}

function* trailOf(alignment: Alignment, evidence: Evidence | undefined): Pieces<Trail> {
  const { now, other } = alignment;
  const side = evidence?.run === other.run ? other : now;
  const news = yield* newsOf(alignment);
  const shown = (evidence?.events ?? []).map((event) => ({ side, event }));
  const result = shown.findLast((point) => shiftOf(alignment, point) > 0) ?? shown.at(-1);
  const main = result || side === other ? undefined : weightiest(news);
  const end = result ?? main;
  const way = end === undefined ? [] : yield* traceBack(alignment, end);
  const until = result && side === now ? Math.max(...shown.map(timeOf)) : now.run.reached;
  return { alignment, evidence, result, main, news, way, until };
}

/** At most two, in order. */
function* reactionsOn(
  { alignment, evidence, result, main, news, way, until }: Trail,
  hit: Hit | undefined,
): Pieces<readonly Reaction[]> {
  const { now, other } = alignment;
  const { trace } = now.run;
  const lost = hit?.events.find((id) => trace.kind(id) === 'lost');
  const last = result?.side === other && evidence?.isTold ? timeOf(result) : until;
  const isBetween = (one: Reaction) =>
    one.event > (hit?.events[0] ?? -1) &&
    timeOf(one) >= (hit?.at ?? 0) &&
    one.text !== hit?.text &&
    (evidence?.isTold && one.side === result?.side ? timeOf(one) < last : timeOf(one) <= last);
  const onWay: Reaction[] = [];
  for (const point of new Set([...way.slice(0, MAX_POINTS), ...way.slice(-MAX_POINTS)])) {
    const isTold = point.side === now && (lost === undefined || trace.word(point.event) !== trace.word(lost));
    const reaction = isTold ? reactionAt(alignment, point) : undefined;
    if (reaction !== undefined && isBetween(reaction)) onWay.push(reaction);
    yield;
  }
  // Off the way, a lesser turn is a mere difference between the runs.
  const beside = news.filter(
    (one) =>
      isBetween(one) && one.weight !== 'turn' && (result?.side !== now || isInPast(trace, one.event, result.event)),
  );
  // That the work ends is no reason why it ends late.
  const isCause = (one: Reaction) =>
    result?.side !== now || one.weight === 'harm' || timeOf(one) < until || one === onWay[0];
  const told = chooseReactions(
    onWay.filter(isCause),
    beside.filter(isCause),
    main && isBetween(main) ? main : undefined,
  );
  const repair =
    lost !== undefined && told.length === 0 && result?.side !== other && !evidence?.isTold
      ? repairOf(now, lost)
      : undefined;
  return repair && isBetween(repair) ? [repair] : told.toSorted((a, b) => a.event - b.event);
}

/** The first reaction on the way, and the weightiest that is unlike it. */
function chooseReactions(
  onWay: readonly Reaction[],
  news: readonly Reaction[],
  main: Reaction | undefined,
): readonly Reaction[] {
  const kindOf = ({ side, event }: Point) => side.run.trace.word(event);
  const first = onWay.find((one) => one.weight !== 'detail' || isTimeout(one)) ?? onWay[0] ?? main ?? news[0];
  if (first === undefined) return [];
  const rest = [...(main ? [main] : []), ...onWay, ...news];
  const second = weightiest(
    rest
      .sort((a, b) => Number(b === main) - Number(a === main) || timeOf(a) - timeOf(b))
      .filter((one) => timeOf(one) !== timeOf(first) && (kindOf(one) !== kindOf(first) || one.weight !== first.weight)),
  );
  if (second === undefined) return [first];
  return first.text.length + second.text.length <= MAX_REACTIONS
    ? [first, second]
    : [weightiest([first, second]) ?? first];
}

function isInPast(trace: Trace, event: EventId, result: EventId): boolean {
  const lane = trace.lane(event);
  return event <= result && trace.vector(event, lane) <= trace.vector(result, lane);
}

function isTimeout({ side: { run }, event }: Point): boolean {
  return run.trace.kind(Math.max(handlerOf(run.trace, event), 0)) === 'timer';
}
