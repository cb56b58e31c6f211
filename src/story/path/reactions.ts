/** The middle of a path: who acts otherwise, in the protocol's own sentences where it has them. */
import * as strings from '#strings/paths.ts';
import { atTime } from '#strings/work.ts';
import { isSame } from '../../core/base/is-same.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { timeText } from '../../core/base/words.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { EventId, EventKind } from '../../core/model/trace/trace-event.ts';
import { eventsOfKind } from '../../core/sim/define/work.ts';
import type { Weight } from '../../core/sim/protocol/telling.ts';
import { endsOf, handlerOf } from '../find-messages.ts';
import { momentOfEvent, WEIGHTS } from '../moments/moment.ts';
import { gistOf } from '../moments/sentence-kind.ts';
import { isRoutine } from '../notable.ts';
import { type Aligned, type Alignment, shapeOf } from './alignment.ts';
import { captionOf, tellLost } from './message-words.ts';
import { type Point, timeOf } from './way.ts';

export interface Reaction extends Point {
  readonly text: string;
  readonly weight: Weight;
}

/** A sentence may need a replay, so only the first few events of each shape are asked for theirs. */
const MAX_ALIKE = 3;
const MAX_ASKED = 120;
const TOLD: readonly EventKind[] = ['step', 'respond', 'timer', 'receive', 'send'];

/** What is told in this run and not in the other one. */
export function* newsOf(alignment: Alignment): Pieces<readonly Reaction[]> {
  const side = alignment.now;
  const { trace } = side.run;
  const counts = new Map<string, number>();
  const news: Reaction[] = [];
  let asked = 0;
  for (let event = side.first; event < trace.length && asked < MAX_ASKED; event += 1) {
    if (!isOther(side, event) || !TOLD.includes(trace.kind(event))) continue;
    const shape = `${side.likeness(event)} ${shapeOf(trace, event)}`;
    counts.set(shape, (counts.get(shape) ?? 0) + 1);
    if ((counts.get(shape) ?? 0) > (trace.kind(event) === 'step' ? MAX_ALIKE : 1)) continue;
    if (trace.kind(event) === 'step') asked += 1;
    const told = ownSentence(alignment, { side, event });
    const usual = told && countLike(alignment.other, trace, event);
    // What both runs keep doing is no news, though each time differs.
    if (
      told &&
      told.weight !== 'detail' &&
      (told.weight === 'harm' || countLike(side, trace, event) >= 2 * (usual ?? 0) || usual === 1)
    )
      news.push(told);
    yield;
  }
  return news;
}

/** A sentence on a point of a way, if something happens there that the other run lacks. */
export function reactionAt(alignment: Alignment, point: Point): Reaction | undefined {
  const { side, event } = point;
  const { run } = side;
  const { trace } = run;
  const kind = trace.kind(event);
  const time = timeText(timeOf(point));
  const process = trace.lanes[trace.lane(event)] ?? '';
  const plain = (text: string, weight: Weight = 'detail') => ({ ...point, text, weight });
  if (side !== alignment.now) return undefined;
  if (kind === 'lost') return plain(String(tellLost(run, event)), 'turn');
  if (kind === 'send') {
    const peer = side.likeness(event) === 'changed' ? side.peer(event) : undefined;
    const other = alignment.other.run;
    // Only answers to the same input at the same time are each other's alternatives.
    if (
      peer === undefined ||
      other.trace.at(peer) !== timeOf(point) ||
      side.peer(handlerOf(trace, event)) !== handlerOf(other.trace, peer)
    )
      return undefined;
    const [now, before] = [captionOf(run, event), captionOf({ ...other, protocol: run.protocol }, peer)];
    const { to } = endsOf(trace, event);
    return now === before || to === process || isRoutine(run, event)
      ? undefined
      : plain(strings.sendsInstead(time, process, to, now, before));
  }
  const handler = handlerOf(trace, event);
  const told: Reaction[] = [];
  for (let id = Math.max(handler, 0); id < trace.countAt(trace.at(event)); id += 1) {
    const one =
      handlerOf(trace, id) === handler &&
      TOLD.includes(trace.kind(id)) &&
      isOther(side, id) &&
      ownSentence(alignment, { side, event: id });
    if (one) told.push(one);
  }
  return weightiest(told.reverse());
}

/** The first among equals. */
export function weightiest(reactions: readonly Reaction[]): Reaction | undefined {
  return reactions.toSorted((a, b) => WEIGHTS.indexOf(b.weight) - WEIGHTS.indexOf(a.weight))[0];
}

/** The arrival that makes up for a lost message: the next with the same content on that link. */
export function repairOf(side: Aligned, lost: EventId): Reaction | undefined {
  const { run } = side;
  const { trace } = run;
  const send = trace.cause(lost);
  const later = eventsOfKind(trace, 'receive')
    .filter(
      (id) =>
        id > lost &&
        trace.cause(id) >= send &&
        trace.word(id) === trace.word(send) &&
        trace.subject(id) === trace.subject(send),
    )
    .slice(0, MAX_ASKED);
  const event = later.find((id) => isSame(trace.extra(id), trace.extra(send)));
  if (event === undefined) return undefined;
  const tell = trace.cause(event) !== send || !trace.streams ? strings.nextArrives : strings.resentArrives;
  return {
    side,
    event,
    text: tell(timeText(trace.at(event)), captionOf(run, trace.cause(event)), endsOf(trace, send).to),
    weight: 'detail',
  };
}

/** How often a run has an event of this shape, since the runs parted. */
function countLike(side: Aligned, trace: Trace, event: EventId): number {
  return eventsLike(side, trace, event).filter((id) => id >= side.first).length;
}

function eventsLike({ run }: Aligned, trace: Trace, event: EventId): readonly EventId[] {
  const shape = shapeOf(trace, event);
  const word = trace.word(event);
  return eventsOfKind(run.trace, trace.kind(event)).filter(
    (id) => run.trace.word(id) === word && shapeOf(run.trace, id) === shape,
  );
}

function isOther(side: Aligned, event: EventId): boolean {
  return side.likeness(event) === 'new' || side.likeness(event) === 'changed';
}

/** An event that merely has other numbers than its peer is no news. Nor is harm or an idea that the other run tells too. */
function ownSentence({ other }: Alignment, { side, event: first }: Point): Reaction | undefined {
  const { trace } = side.run;
  let moment = momentOfEvent(side.run, first);
  if (moment === undefined) return undefined;
  // A sentence reads the state after its instant, so of several alike only the last is right.
  for (let id = first + 1; id < trace.countAt(moment.at); id += 1)
    if (shapeOf(trace, id) === shapeOf(trace, first)) moment = momentOfEvent(side.run, id) ?? moment;
  const { event = first } = moment;
  const peer = side.peer(event);
  const usual = peer === undefined ? undefined : momentOfEvent(other.run, peer);
  if (usual && gistOf(other.run, usual) === gistOf(side.run, moment)) return undefined;
  const { weight, text, at } = moment;
  const alike = weight === 'key' || weight === 'harm' ? eventsLike(other, trace, event).slice(-MAX_ALIKE) : [];
  // After an edit, the lab may have added to the same sentence that its step uses a flaw.
  if (alike.flatMap((id) => momentOfEvent(other.run, id) ?? []).some((one) => text.startsWith(one.text)))
    return undefined;
  return { side, event, weight, text: atTime(timeText(at), text) };
}
