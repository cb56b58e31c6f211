/** Why faults leave the timestamps of a logical clock right, and when a lost disk may not. */
import type { Words } from '#say';
import {
  type EventId,
  eventsOfKind,
  type Fault,
  type ProcessId,
  type Risk,
  type RunSoFar,
  type Tolerance,
  type Trace,
} from '../../core/sim/define.ts';
import { hasWipe } from './has-wipe.ts';

export interface ClockReasons {
  readonly lost: string;
  readonly late: string;
  readonly copied: string;
}

export function clockTolerance(reasons: ClockReasons): Tolerance {
  return {
    ofFault: (fault, { scenario, trace, hit }) =>
      hasWipe(scenario.faults) ? undefined : reasonFor(fault, trace, hit, reasons),
  };
}

function reasonFor(fault: Fault, trace: Trace, hit: readonly EventId[], reasons: ClockReasons): string | false {
  const receives = eventsOfKind(trace, 'receive');
  const sends = new Set(hit);
  const arrivals = receives.filter((id) => sends.has(trace.cause(id))).length;
  if (hit.length > 0 && fault.kind === 'duplicate') return arrivals > hit.length && reasons.copied;
  if (hit.length > 0 && fault.kind === 'delay') return arrivals > 0 && reasons.late;
  if (fault.kind !== 'crash' && fault.kind !== 'pause')
    return fault.kind !== 'degrade' && hit.length > 0 && arrivals === 0 && reasons.lost;
  const isOwn = (id: EventId) => trace.lanes[trace.lane(id)] === fault.process;
  return fault.kind === 'pause' && receives.some((id) => isOwn(id) && trace.at(id) === fault.until) && reasons.late;
}

/** A process has lost its disk after its first event, and has run again. */
export function forgottenClock({ scenario, trace }: RunSoFar, tell: (process: ProcessId) => Words): Risk | undefined {
  const wiped = scenario.faults
    .filter((fault) => fault.kind === 'wipe')
    .find(({ process, at }) => {
      const isOwn = (id: EventId) => trace.lanes[trace.lane(id)] === process;
      return (
        trace.steps('stamp').some((id) => isOwn(id) && trace.at(id) < at) &&
        eventsOfKind(trace, 'restart').some((id) => isOwn(id) && trace.at(id) >= at)
      );
    });
  return wiped && { text: tell(wiped.process) };
}
