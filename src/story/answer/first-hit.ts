/** The first thing that a fault hits. It is read from the run alone, so it blames the fault for nothing. */

import * as strings from '#strings/answer.ts';
import { isDownAlready } from '#strings/effects.ts';
import { present } from '../../core/base/assert.ts';
import { firstSentences } from '../../core/base/words.ts';
import type { ProcessId } from '../../core/model/scenario.ts';
import type { EventId, EventKind } from '../../core/model/trace/trace-event.ts';
import { eventsOfKind } from '../../core/sim/define/work.ts';
import type { Simulation } from '../../core/sim/engine/handle.ts';
import { isLostTo, isSpareCopy } from '../moments/fault-occurrences.ts';
import { tellMoot } from '../moments/tell-fault.ts';
import { isRoutine } from '../notable.ts';
import { messageOf } from '../path/message-words.ts';
import { beginOf } from './other-lines.ts';

/** Routine messages count only if it hits no others. Empty if the fault's name says all. */
export function tellFirstHit(run: Simulation, index: number): string {
  const { trace, scenario } = run;
  const fault = present(scenario.faults[index], 'fault');
  const begin = beginOf(run, index);
  if (begin === undefined) return firstSentences(tellMoot(run, fault), 1);
  if (fault.kind === 'pause') {
    const send = firstUnread(run, fault.process, begin);
    return send === undefined ? '' : strings.waits(messageOf(run, send));
  }
  if (fault.kind === 'crash' && !eventsOfKind(trace, 'crash').some((id) => trace.cause(id) === begin))
    return isDownAlready(fault.process);
  const isHit = isLostTo(trace, fault);
  const losses = eventsOfKind(trace, 'lost').filter(isHit);
  const isReal = (id: EventId) => !isSpareCopy(trace, id);
  const lost = losses.find((id) => !isRoutine(run, trace.cause(id)) && isReal(id)) ?? losses.find(isReal);
  return lost === undefined ? '' : strings.isLost(messageOf(run, trace.cause(lost)));
}

/** The first message that the process reads when it wakes from the pause that starts at `begin`. */
function firstUnread({ trace }: Simulation, process: ProcessId, begin: EventId): EventId | undefined {
  const next = (kind: EventKind) =>
    eventsOfKind(trace, kind).find((id) => id > begin && trace.lanes[trace.lane(id)] === process);
  const resume = next('resume');
  const read = next('receive');
  return resume !== undefined && read !== undefined && trace.at(read) === trace.at(resume)
    ? trace.cause(read)
    : undefined;
}
