/** Describes the first change that a fault causes. It is used for harmless faults that have no other explanation. */
import type { Words } from '#say';
import * as strings from '#strings/why.ts';
import { timeText } from '../../core/base/words.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { eventsOfKind } from '../../core/sim/define/work.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { endsOf } from '../find-messages.ts';
import { captionOf } from '../path/message-words.ts';

/** Both runs must have the same processes. */
export function tellFirstChange(run: Simulation, before: Simulation): Words {
  const [added, missing] = [sendsOnlyIn(run, before), sendsOnlyIn(before, run)];
  const timeOf = ({ trace }: Simulation, [send]: readonly EventId[]) =>
    send === undefined ? Infinity : trace.at(send);
  const isAdded = timeOf(run, added) <= timeOf(before, missing);
  const [one, other] = isAdded ? [run, before] : [before, run];
  const [own, others] = isAdded ? [added, missing] : [missing, added];
  const [send] = own;
  if (send === undefined) return strings.sendsAlike;
  const { from, to } = endsOf(one.trace, send);
  const [caption, time] = [captionOf(one, send), timeText(one.trace.at(send))];
  const alike = (where: Simulation, ids: readonly EventId[]) =>
    ids.filter((id) => kindOf(where, id) === kindOf(one, send) && captionOf(where, id) === caption);
  // If one run sends the message more often, its copies cannot be matched up, so report it as added or missing.
  const [moved, ...more] = alike(other, others);
  if (moved === undefined || alike(one, own).length !== more.length + 1)
    return (isAdded ? strings.firstSends : strings.firstOmits)(from, caption, to, time);
  const otherTime = timeText(other.trace.at(moved));
  return strings.firstMoves(from, caption, to, isAdded ? time : otherTime, isAdded ? otherTime : time);
}

/**
 * The sends of `run` for which `other` has no message of the same type, on the same link, at the same displayed time.
 */
function sendsOnlyIn(run: Simulation, other: Simulation): readonly EventId[] {
  const keyOf = (one: Simulation, send: EventId) => `${timeText(one.trace.at(send))} ${kindOf(one, send)}`;
  const others = new Set(eventsOfKind(other.trace, 'send').map((id) => keyOf(other, id)));
  return eventsOfKind(run.trace, 'send').filter((id) => !others.has(keyOf(run, id)));
}

function kindOf({ trace }: Simulation, send: EventId): string {
  return `${trace.from(send)} ${trace.to(send)} ${trace.word(send)}`;
}
