/** Decides whether the run has moved past a moment, so that its sentence and arrows may no longer match the state. */

import type { TrueTime } from '../../core/model/scenario.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { triggeringMessage } from '../find-messages.ts';
import { latestMarked } from '../marks/marked-moments.ts';
import { isNotable } from '../notable.ts';
import { focusOf } from './focus.ts';
import { type Moment, momentAt } from './moment.ts';

/** After this many events a moment is outdated, whatever they are. */
const MAX_READ = 600;

/** Routine traffic does not count, nor does the arrival of what was sent at the moment. Once true, it stays true. */
export function isOutdated(run: Pick<Simulation, 'protocol' | 'trace'>, moment: Moment, at: TrueTime): boolean {
  const { trace } = run;
  const first = trace.countAt(moment.at);
  const end = trace.countAt(at);
  if (end - first > MAX_READ) return true;
  for (let event = first; event < end; event += 1) {
    if (!isNotable(run, event)) continue;
    const send = triggeringMessage(trace, event);
    if (send === undefined || trace.at(send) !== moment.at) return true;
  }
  return false;
}

/**
 * An outdated moment's messages still explain the state until something replaces them: a newer sentence, a new
 * operation, or the next message of the same type on one of their links. Many lessons stop in that stretch.
 */
export function isReplaced(run: Simulation, moment: Moment, at: TrueTime): boolean {
  if (!isOutdated(run, moment, at)) return false;
  const { trace } = run;
  const first = trace.countAt(moment.at);
  const end = trace.countAt(at);
  if (end - first > MAX_READ || trace.next('invoke', first, end) < end) return true;
  const kindOf = (send: EventId) => `${trace.from(send)} ${trace.to(send)} ${trace.word(send)}`;
  const kinds = new Set(focusOf(run, moment).messages.map(({ send }) => kindOf(send)));
  for (let send = trace.next('send', first, end); send < end; send = trace.next('send', send + 1, end))
    if (kinds.has(kindOf(send)) && isNotable(run, send)) return true;
  return latestMarked(run, momentAt(run, at), at)?.at !== moment.at;
}
