/** Relates a moment to the messages that faults have hit. */

import * as strings from '#strings/scene.ts';
import { lengthText } from '../../core/base/words.ts';
import type { Fault } from '../../core/model/scenario.ts';
import { sendsHitBy } from '../../core/model/trace/fault-hits.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { originOf } from '../origin.ts';
import type { Moment } from './moment-type.ts';

/** Its trace ends with the moment. */
type Past = Pick<Simulation, 'trace' | 'protocol' | 'scenario'>;
type Told = Partial<Pick<Moment, 'event' | 'faults'>>;

/** The messages that the sentence tells as dropped, delayed or duplicated. */
export function toldHits(past: Past, moment: Moment): readonly EventId[] {
  return (moment.faults ?? []).flatMap((index) =>
    isShown(past, moment, index) ? sendsHitBy(past.trace, index).slice(0, 1) : [],
  );
}

/** A prepared fault on a message only stages its run, so it is shown only where the sentence is its own. */
export function isShown(past: Past, { event, faults = [] }: Told, index: number): boolean {
  const isOwnSentence =
    faults.includes(index) && event !== undefined && ['fault', 'lost'].includes(past.trace.kind(event));
  return isOwnSentence || originOf(past).ownFaults.includes(index);
}

/** What was done to a message, by its send: "+600 ms" or "twice". */
export function marksOfHits(past: Past, moment: Told): ReadonlyMap<EventId, string> {
  const marks = new Map<EventId, string>();
  for (const [index, fault] of past.scenario.faults.entries()) {
    const mark = markOf(fault);
    if (mark === undefined || !isShown(past, moment, index)) continue;
    for (const send of sendsHitBy(past.trace, index))
      marks.set(send, [...new Set([marks.get(send) ?? mark, mark])].join(', '));
  }
  return marks;
}

export function markOf(fault: Fault): string | undefined {
  return fault.kind === 'delay' ? `+${lengthText(fault.by)}` : fault.kind === 'duplicate' ? strings.twice : undefined;
}
