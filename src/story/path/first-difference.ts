/** The first step of the path of a changed option or rule: where the runs diverge. */

import * as strings from '#strings/paths.ts';
import { atTime } from '#strings/work.ts';
import { roundedLength, timeText } from '../../core/base/words.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { eventsOfKind } from '../../core/sim/define/work.ts';
import { handlerOf } from '../find-messages.ts';
import { tellDifference } from '../moments/decision-telling.ts';
import { momentOfEvent } from '../moments/moment.ts';
import { type Alignment, shapeOf } from './alignment.ts';
import type { Hit } from './hit.ts';
import { timerWords } from './message-words.ts';
import { reactionAt } from './reactions.ts';
import { ownEvents, type Point, timeOf } from './way.ts';

const MAX_REPLAYED = 40;

function firstDifference({ now, other }: Alignment): Point | undefined {
  const points = [now, other].flatMap((side) => {
    for (let event = side.first; event < side.run.trace.length; event += 1)
      if (side.likeness(event) !== 'same' && side.run.trace.lane(event) >= 0) return [{ side, event }];
    return [];
  });
  return points.sort((a, b) => timeOf(a) - timeOf(b))[0];
}

/** Of the decisions that differ, the last on the way is the one that counts. */
export function tellStart(alignment: Alignment, way: readonly Point[]): Hit | undefined {
  const [root] = way;
  const points = [root, firstDifference(alignment)].filter((one) => one !== undefined);
  for (const tell of [tellDecision, tellTiming, tellAct])
    for (const point of tell === tellDecision ? [...way.slice(-MAX_REPLAYED).reverse(), ...points] : points) {
      const text = tell(alignment, point);
      if (text) return { text, events: ownEvents(alignment, [point]), at: timeOf(point), isOnWay: point === root };
    }
  return undefined;
}

function tellDecision({ now }: Alignment, { side, event }: Point): string | undefined {
  const handler = handlerOf(side.run.trace, event);
  const own = side === now ? handler : side.peer(handler);
  const told = own !== undefined && own >= 0 && tellDifference(now.run, own) && momentOfEvent(now.run, own);
  return told ? atTime(timeText(told.at), String(told.text)) : undefined;
}

/** A timer that takes another time. */
function tellTiming({ now, other }: Alignment, point: Point): string | undefined {
  const { side, event } = point;
  const { trace } = side.run;
  if (trace.kind(event) !== 'timer') return undefined;
  const cause = trace.cause(event);
  const across = (side === now ? other : now).run.trace;
  const peer = eventsOfKind(across, 'timer').find(
    (id) => across.cause(id) === side.peer(cause) && shapeOf(across, id) === shapeOf(trace, event),
  );
  const lengthIn = (one: Trace, id: EventId) =>
    roundedLength(one.at(id) - (one.cause(id) < 0 ? 0 : one.at(one.cause(id))));
  const process = trace.lanes[trace.lane(event)] ?? '';
  const timer = timerWords(side.run, trace.word(event));
  const own = lengthIn(trace, event);
  if (peer === undefined)
    return (side === now ? strings.firesNow : strings.firedBefore)(timeText(timeOf(point)), process, timer, own);
  const [length, before] = side === now ? [own, lengthIn(across, peer)] : [lengthIn(across, peer), own];
  return length === before ? undefined : strings.timerTakes(process, timer, length, before);
}

function tellAct(alignment: Alignment, point: Point): string | undefined {
  return reactionAt(alignment, point)?.text;
}
