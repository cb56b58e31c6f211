/** The path from an edit to its result: what it hits, and who reacts (docs/effects.md). */
import { present } from '../../core/base/assert.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { eventsOfKind } from '../../core/sim/define/work.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import type { Trace } from '../../core/sim/trace/trace.ts';
import type { EventId } from '../../core/sim/trace/trace-event.ts';
import type { PathStep } from '../effects/effect.ts';
import { handlerOf } from '../find-messages.ts';
import { align } from './alignment.ts';
import { tellStart } from './first-difference.ts';
import { hitOf } from './hit.ts';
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

export interface Path {
  readonly path: readonly EventId[];
  readonly steps: readonly PathStep[];
}

/** A long way repeats itself, so only its two ends are read. */
const MAX_POINTS = 24;
/** In letters. Beyond it, a path tells one reaction instead of two. */
const MAX_REACTIONS = 260;

/** `faults`: those that `other` lacks; none after another kind of edit. Without `evidence`, no result is better or worse. */
export function* pathBetween(
  run: Simulation,
  other: Simulation,
  faults: readonly number[],
  evidence: Evidence | undefined,
): Pieces<Path> {
  const { trace } = run;
  const alignment = yield* align(run, other);
  const { now } = alignment;
  const side = evidence?.run === other ? alignment.other : now;
  const news = (yield* newsOf(alignment, now)).filter(({ weight }) => weight !== 'detail');
  const shown = (evidence?.events ?? []).map((event) => ({ side, event }));
  const result = shown.findLast((point) => shiftOf(alignment, point) > 0) ?? shown.at(-1);
  const main = result ? undefined : weightiest(side === now ? news : yield* newsOf(alignment, side));
  const end = result ?? main;
  const way = end === undefined ? [] : yield* traceBack(alignment, end);
  const until = result && side === now ? Math.max(...shown.map(timeOf)) : run.reached;

  const begins = eventsOfKind(trace, 'fault').filter(
    (id) => faults.includes(trace.subject(id)) && trace.word(id) === 'begin' && trace.at(id) <= until,
  );
  const hits = begins.slice(0, MAX_POINTS).flatMap((begin) => {
    const fault = present(run.scenario.faults[trace.subject(begin)], 'fault');
    return (
      hitOf({ ...alignment, fault, begin, way, until: end?.side === now ? Math.min(until, timeOf(end)) : until }) ?? []
    );
  });
  const hit = hits.find(({ isOnWay }) => isOnWay) ?? hits[0];
  const start = faults.length === 0 ? tellStart(alignment, way[0]) : undefined;

  const onWay: Reaction[] = [];
  for (const point of new Set([...way.slice(0, MAX_POINTS), ...way.slice(-MAX_POINTS)])) {
    const isRepeated =
      trace.kind(hit?.events.at(-1) ?? 0) === 'lost' &&
      point.side === now &&
      trace.word(point.event) === trace.word(hit?.events.at(-1) ?? 0);
    const reaction = isRepeated || point === start?.point ? undefined : reactionAt(alignment, point);
    if (reaction !== undefined) onWay.push(reaction);
    yield;
  }
  const isBetween = (one: Reaction) =>
    one.event > (hit?.events[0] ?? -1) &&
    timeOf(one) >= (hit?.at ?? (start ? timeOf(start.point) : 0)) &&
    one.text !== start?.text &&
    (evidence?.isTold ? timeOf(one) < until : timeOf(one) <= until);
  const inCone = news.filter(
    ({ event }) => result === undefined || side !== now || isInPast(trace, event, result.event),
  );
  // Off the way, a lesser turn belongs to the path only if it is a timeout.
  const beside = inCone.filter(
    (one) =>
      isBetween(one) && (one.weight !== 'turn' || trace.kind(Math.max(handlerOf(trace, one.event), 0)) === 'timer'),
  );
  const told =
    main?.side === alignment.other
      ? [main]
      : chooseReactions(onWay.filter(isBetween), beside, main && isBetween(main) ? main : undefined);
  const lost = hit?.events.find((id) => trace.kind(id) === 'lost');
  const repair =
    lost !== undefined && told.length === 0 && side === now && !evidence?.isTold ? repairOf(now, lost) : undefined;
  const reactions = [...told, ...(repair && isBetween(repair) ? [repair] : [])].sort((a, b) => timeOf(a) - timeOf(b));

  const isInTime = (id: EventId) => trace.at(id) <= until;
  const steps = [
    ...(hit ? [{ event: hit.events.findLast(isInTime) ?? begins[0], text: hit.text }] : []),
    ...(start ? [{ event: start.point.side === now ? start.point.event : undefined, text: start.text }] : []),
    ...reactions.map(({ side, event, text }) => ({ event: side === now ? event : undefined, text })),
  ];
  const events = [
    ...begins,
    ...(hit?.events ?? []),
    ...ownEvents(alignment, [...way, ...reactions, ...(start ? [start.point] : [])]),
  ];
  return { steps, path: [...new Set(events)].filter(isInTime).sort((a, b) => a - b) };
}

/** The first reaction on the way, and the weightiest that is unlike it. */
function chooseReactions(
  onWay: readonly Reaction[],
  news: readonly Reaction[],
  main: Reaction | undefined,
): readonly Reaction[] {
  const kindOf = ({ side, event }: Point) => side.run.trace.word(event);
  const first = onWay.find(({ weight }) => weight !== 'detail') ?? onWay[0] ?? main ?? news[0];
  if (first === undefined) return [];
  const rest = [...(main ? [main] : []), ...onWay.toReversed(), ...news.filter(({ weight }) => weight !== 'turn')];
  const second = weightiest(
    rest.filter(
      (one) => timeOf(one) !== timeOf(first) && (kindOf(one) !== kindOf(first) || one.weight !== first.weight),
    ),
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
