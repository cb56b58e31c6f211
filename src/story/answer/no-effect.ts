/** Why a fault does no damage, where the kernel knows. */

import * as strings from '#strings/effects.ts';
import { present } from '../../core/base/assert.ts';
import type { Fault } from '../../core/model/scenario.ts';
import { sendsHitBy } from '../../core/model/trace/fault-hits.ts';
import { findSend } from '../../core/model/trace/find-send.ts';
import { eventsOfKind } from '../../core/sim/define/work.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { endsOf, fateOf, hasArrived } from '../find-messages.ts';
import { isLostTo } from '../moments/fault-occurrences.ts';
import { beginOf } from './other-lines.ts';

/** The fault must have been applied. */
export function reasonFor(run: Simulation, index: number, changesNothing: boolean): string | undefined {
  const { scenario, trace } = run;
  const fault = present(scenario.faults[index], 'fault');
  const begin = present(beginOf(run, index), 'fault event');
  if (trace.at(begin) === run.reached) return strings.atTheEnd;
  if (!changesNothing) return undefined;
  if (fault.kind === 'crash' && !eventsOfKind(trace, 'crash').some((id) => trace.cause(id) === begin))
    return strings.isDownAlready(fault.process);
  return eventsOfKind(trace, 'lost').some(isLostTo(trace, fault)) ? strings.stoppedAnyway : ofNothing(run, fault);
}

function ofNothing(run: Simulation, fault: Fault): string | undefined {
  switch (fault.kind) {
    case 'skew':
      return strings.timersIgnoreJumps;
    case 'drift':
      return strings.noTimerFires(fault.process);
    case 'cut':
    case 'partition':
    case 'isolate':
      return strings.noTraffic;
    case 'drop':
    case 'delay':
      if (!run.trace.streams) return undefined;
      return hitsOf(run, fault).length > 1 ? strings.allOnTime : strings.lostAnyway;
    default:
      return undefined;
  }
}

function hitsOf({ trace, scenario }: Simulation, fault: Fault): readonly number[] {
  return sendsHitBy(trace, scenario.faults.indexOf(fault));
}

/** Says so if a fault's messages do not arrive without the fault either. */
export function tellNoArrival(run: Simulation, without: Simulation, index: number): string | undefined {
  const fault = present(run.scenario.faults[index], 'fault');
  const sends = hitsOf(run, fault).map((id) => findSend(without.trace, run.trace.address(id)));
  if (sends.length > 1)
    return sends.some((id) => id === undefined || hasArrived(without.trace, id))
      ? undefined
      : strings.noneArrives(sends.length);
  const send = 'message' in fault ? findSend(without.trace, fault.message) : undefined;
  if (send === undefined || hasArrived(without.trace, send)) return undefined;
  const loss = fateOf(without.trace, send);
  const { to } = endsOf(without.trace, send);
  if (loss === undefined) return strings.doesNotArrive;
  const own = fateOf(run.trace, hitsOf(run, fault)[0] ?? run.trace.length);
  // A delay can move the message from one obstacle to another.
  const isLostAlike = fault.kind === 'drop' || (own !== undefined && run.trace.word(own) === without.trace.word(loss));
  const reason = isLostAlike && without.trace.word(loss);
  if (reason === 'crashed') return strings.lostAtCrashedAnyway(to);
  return reason === 'cut'
    ? strings.lostOnCutAnyway
    : reason === 'dropped'
      ? strings.droppedAnyway
      : strings.doesNotArrive;
}
