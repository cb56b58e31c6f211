/** Finds the moments that the user's edit has brought about, by pairing the events with those of the run without it. */
import type { Pieces } from '../../core/base/pieces.ts';
import type { TrueTime } from '../../core/model/scenario.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { extraRun, withoutFaults } from '../extra-run.ts';
import { isAction, originOf } from '../origin.ts';
import { type Alignment, align, shapeOf } from '../path/alignment.ts';
import { ownEvents, traceBack } from '../path/way.ts';
import type { TimeSpan } from '../view/time-span.ts';
import { faultOccurrencesAt, isRequired } from './fault-occurrences.ts';
import { type Moment, momentOfInstant } from './moment.ts';

export interface EditMoments {
  /** The times of the events by which the edit led to its worst result. */
  readonly path: ReadonlySet<TrueTime>;
  /** The other run lacks their events, or has them with other content. Of each kind at each process, the first. */
  readonly news: ReadonlySet<Moment>;
  /** The first reactions to each added fault, the first harm, a broken claim and the key moment. */
  readonly required: readonly Moment[];
  /** The moment that the gallery run's header names, wherever it has moved to. */
  readonly key: Moment | undefined;
}

/** The edit is the user's faults among `all`. If there are none, it is whatever differs from the gallery run. */
export function* editMoments(run: Simulation, all: readonly Moment[], span: TimeSpan): Pieces<EditMoments | undefined> {
  const { trace, scenario } = run;
  const { ownFaults, original, isEdited } = originOf(run);
  const occurrences = all
    .flatMap(({ at }) => faultOccurrencesAt(run, at))
    .filter(({ index }) => ownFaults.includes(index));
  const added = occurrences.flatMap(({ index, fault, phase }) =>
    phase === 'begin' && !isAction(run, fault) ? [index] : [],
  );
  const unedited = added.length > 0 ? withoutFaults(scenario, added) : isEdited && span.from === 0 && original;
  const other = unedited && (yield* extraRun(run, { ...unedited, duration: span.to }));
  if (!other) return undefined;
  const alignment = yield* align(run, other);
  const { now } = alignment;

  const isNew = ({ event = 0 }: Moment) => now.likeness(event) === 'new';
  const shapes = new Set<string>();
  const news = all.filter(({ at, event = 0, weight }) => {
    const likeness = now.likeness(event);
    if (likeness === 'same' || likeness === 'moved' || faultOccurrencesAt(run, at).length > 0) return false;
    const shape = `${weight} ${likeness} ${shapeOf(trace, event)}`;
    return !shapes.has(shape) && shapes.add(shape);
  });
  const result =
    all.find(({ result, event = 0 }) => result === 'broken' && event >= now.first) ??
    news.find(({ weight }) => weight === 'harm');
  const way = result ? yield* traceBack(alignment, { side: now, event: result.event ?? 0 }) : [];
  const path = new Set(ownEvents(alignment, way).map((event) => trace.at(event)));

  const losses = all.filter(({ at }) => faultOccurrencesAt(run, at).some(({ phase }) => phase === 'loss'));
  const clicks = occurrences.filter((occurrence) => isRequired(run, occurrence)).map(({ event }) => trace.at(event));
  const firsts = (clicks.length > 0 ? clicks : [0]).flatMap((click) => {
    const later = news.filter(({ at }) => at > click);
    const turns = later.filter(({ weight }) => weight !== 'detail');
    return [
      turns.find((one) => isNew(one) || path.has(one.at)) ?? turns[0] ?? later[0],
      turns.find(({ weight }) => weight !== 'turn') ?? losses.find(({ at }) => at >= click),
    ];
  });
  const key = yield* movedKey(alignment, all);
  const harm = all.find(({ weight }) => weight === 'harm');
  const required = all.filter(
    (one) =>
      one === harm ||
      one.result === 'broken' ||
      (one === key && one.at > (clicks[0] ?? Infinity)) ||
      firsts.includes(one),
  );
  return { path, news: new Set(news), required, key };
}

function* movedKey({ now, other }: Alignment, all: readonly Moment[]): Pieces<Moment | undefined> {
  // The header names one of the protocol's sentences, which a run under changed rules lacks.
  const at = now.run.scenario.rules ? undefined : originOf(now.run).gallery?.keyAt;
  const named = at === undefined ? undefined : yield* momentOfInstant(other.run, at);
  return named && all.find(({ event, weight }) => event === other.peer(named.event ?? 0) && weight === named.weight);
}
