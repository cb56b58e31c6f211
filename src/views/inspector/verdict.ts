/** One sentence on the order of two events, with their timestamps in the colours that they have on the timeline. */

import * as strings from '#strings/event-details.ts';
import { timeText } from '../../core/base/words.ts';
import { compare, type Order } from '../../core/model/trace/causality.ts';
import { type ClockKind, clockText, readClock } from '../../core/model/trace/logical-clock.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import type { SentencePart } from '../../draw/sentence-at.ts';
import { timedEvent } from '../../draw/timeline/messages/endings.ts';
import { nameOf } from '../../story/names.ts';
import { countedAs, vectorsMislead } from './compare-words.ts';

/** Two longer vectors would not fit above the picture. In characters. */
const LONGEST_VECTOR = 36;
/** These stand for the two events while the sentence is worded, because a user's names may hold any text. */
const FIRST = '<1>';
const SECOND = '<2>';

export function verdictOn(
  run: Pick<Simulation, 'trace' | 'protocol' | 'scenario'>,
  one: EventId,
  other: EventId,
  chosen?: ClockKind | 'none',
): readonly SentencePart[] {
  const { trace, protocol } = run;
  const own = protocol.logicalClock !== undefined;
  const [a, b] = [one, other].map((id) => countedAs(trace, timedEvent(trace, id), own));
  if (a === undefined || b === undefined) return [{ text: strings.noOrder, color: undefined }];
  if (a === b) return [{ text: strings.selectAnother, color: undefined }];
  const clock = protocol.logicalClock ?? (chosen === 'lamport' ? chosen : 'vector');
  const stampOf = (id: EventId) => clockText(readClock(trace, id, clock, own)?.value ?? []);
  const isLong = [a, b].some((id) => stampOf(id).length > LONGEST_VECTOR);
  const nameOfEvent = (id: EventId) => {
    const process = nameOf(run, trace.lanes[trace.lane(id)] ?? '');
    if (isLong) return strings.eventAtTime(process, timeText(trace.at(id)));
    return clock === 'vector' ? strings.stampAt(stampOf(id), process) : strings.numberAt(stampOf(id), process);
  };
  const order = compare(trace, a, b);
  const reason =
    own && vectorsMislead(trace, a, b, order)
      ? strings.vectorsMislead
      : reasonFor(order, clock === 'vector' && !isLong, trace.lane(a) === trace.lane(b));
  const wording = order === 'concurrent' ? strings.areConcurrent : strings.happenedBefore;
  return strings
    .verdict(order === 'after' ? wording(SECOND, FIRST) : wording(FIRST, SECOND), reason)
    .split(/(<\d>)/)
    .map((text): SentencePart => {
      if (text === FIRST) return { text: nameOfEvent(a), color: 'accent' };
      return text === SECOND ? { text: nameOfEvent(b), color: 'epoch-3' } : { text, color: undefined };
    });
}

function reasonFor(order: Order, hasVectors: boolean, isOneProcess: boolean): string {
  if (order === 'concurrent') return hasVectors ? strings.eachIsAhead : strings.noChain;
  if (hasVectors) return strings.noneIsLarger;
  return isOneProcess ? strings.sameProcess : strings.chainLeads;
}
