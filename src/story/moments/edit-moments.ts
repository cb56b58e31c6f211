/** Finds the moments that the user's edit has brought about, by pairing the events with those of the run without it. */
import type { Pieces } from '../../core/base/pieces.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import type { TrueTime } from '../../core/sim/scenario.ts';
import { extraRun, withoutFaults } from '../extra-run.ts';
import { isAction, originOf } from '../origin.ts';
import { type Alignment, align } from '../path/alignment.ts';
import { ownEvents, traceBack } from '../path/way.ts';
import type { TimeSpan } from '../view/time-span.ts';
import { isRequired, marksAt } from './fault-marks.ts';
import { type Moment, momentOfInstant } from './moment.ts';

export interface EditMoments {
  /** The times of the events by which the edit led to its worst result. */
  readonly path: ReadonlySet<TrueTime>;
  /** The other run lacks their events, or has them with other content. */
  readonly news: ReadonlySet<Moment>;
  /** The first reactions to each added fault, the first harm and the key moment. */
  readonly required: readonly Moment[];
  /** Where the event that the gallery run's header names has moved to. */
  readonly keyAt: TrueTime | undefined;
}

/** The edit is the user's faults among `all`. If there are none, it is whatever differs from the gallery run. */
export function* editMoments(run: Simulation, all: readonly Moment[], span: TimeSpan): Pieces<EditMoments | undefined> {
  const { trace, scenario } = run;
  const { ownFaults, original, isEdited } = originOf(run);
  const marks = all.flatMap(({ at }) => marksAt(run, at)).filter(({ index }) => ownFaults.includes(index));
  const added = marks.flatMap(({ index, fault, phase }) => (phase === 'begin' && !isAction(run, fault) ? [index] : []));
  const unedited = added.length > 0 ? withoutFaults(scenario, added) : isEdited && span.from === 0 && original;
  const other = unedited && (yield* extraRun(run, { ...unedited, duration: span.to }));
  if (!other) return undefined;
  const alignment = yield* align(run, other);
  const { now } = alignment;

  const reactions = all.filter(({ at }) => marksAt(run, at).length === 0);
  const isNew = ({ event = 0 }: Moment) => now.likeness(event) === 'new';
  const news = reactions.filter((one) => isNew(one) || now.likeness(one.event ?? 0) === 'changed');
  const result =
    all.find(({ result, event = 0 }) => result === 'broken' && event >= now.first) ??
    news.find(({ weight }) => weight === 'harm') ??
    news.find(({ weight }) => weight === 'key');
  const way = result ? yield* traceBack(alignment, { side: now, event: result.event ?? 0 }) : [];
  const path = new Set(ownEvents(alignment, way).map((event) => trace.at(event)));

  const losses = all.filter(({ at }) => marksAt(run, at).some(({ phase }) => phase === 'loss'));
  const clicks = marks.filter((mark) => isRequired(run, mark)).map(({ event }) => trace.at(event));
  const firsts = (clicks.length > 0 ? clicks : [0]).flatMap((click) => {
    const later = news.filter(({ at }) => at > click);
    const turns = later.filter(({ weight }) => weight !== 'detail');
    return [
      turns.find((one) => isNew(one) || path.has(one.at)) ?? turns[0] ?? later.find(isNew),
      turns.find(({ weight }) => weight !== 'turn') ?? losses.find(({ at }) => at >= click),
    ];
  });
  const keyAt = yield* movedKey(alignment);
  const harm = all.find(({ weight }) => weight === 'harm');
  const required = all.filter((one) => one === harm || one.at === keyAt || firsts.includes(one));
  return { path, news: new Set(news), required, keyAt };
}

function* movedKey({ now, other }: Alignment): Pieces<TrueTime | undefined> {
  const at = originOf(now.run).gallery?.keyAt;
  const event = at === undefined ? undefined : (yield* momentOfInstant(other.run, at))?.event;
  const peer = event === undefined ? undefined : other.peer(event);
  return peer === undefined ? undefined : now.run.trace.at(peer);
}
