/** Checks and reasons that the tolerances of several protocols share. */
import { isSame } from '../../core/base/is-same.ts';
import {
  type EventId,
  eventsOfKind,
  type Fault,
  type FaultedRun,
  type ProcessId,
  type Scenario,
  type Trace,
} from '../../core/sim/define.ts';
import { endOf } from '../../core/sim/engine/script.ts';

/** Whether two sends have the same type and content. */
export function isSameMessage(trace: Trace, one: EventId, other: EventId): boolean {
  return trace.word(one) === trace.word(other) && isSame(trace.extra(one), trace.extra(other));
}

/** Whether each message that the fault hits is followed on its link by a heartbeat that arrives within `slack`. */
export function isHeardSoon({ trace, hit }: FaultedRun, slack: number, heartbeat = 'Heartbeat'): boolean {
  const arrivals = eventsOfKind(trace, 'receive').filter((id) => trace.word(id) === heartbeat);
  return hit.every((send) => {
    const next = arrivals.find(
      (id) => id > send && trace.from(id) === trace.from(send) && trace.to(id) === trace.to(send),
    );
    return next !== undefined && trace.at(next) - trace.at(send) <= slack;
  });
}

/** Another fault stops the process or takes its disk while this one lasts. */
export function isHitAgain(fault: Fault, process: ProcessId, { faults }: Scenario): boolean {
  return faults.some(
    (one) =>
      one !== fault &&
      (one.kind === 'crash' || one.kind === 'pause' || one.kind === 'wipe') &&
      one.process === process &&
      one.at <= (endOf(fault) ?? Infinity) &&
      fault.at <= (one.kind === 'wipe' ? one.at : (one.until ?? Infinity)),
  );
}
