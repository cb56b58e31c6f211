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
  tolerated,
} from '../../core/sim/define.ts';
import { endOf } from '../../core/sim/engine/script.ts';
import type { Why } from '../../core/sim/protocol/tolerance.ts';
import { endsOf } from '../../story/find-messages.ts';
import { survivors } from './replication.ts';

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

/** For the crash of a replica that no client needs meanwhile. `recovery` says how it catches up after a restart. */
export function ofIdleReplica(
  fault: Fault,
  { scenario, trace, world, hit }: FaultedRun,
  recovery: string,
): Why | undefined {
  if (fault.kind !== 'crash' || !scenario.processes.includes(fault.process)) return undefined;
  const { process } = fault;
  const isOfClient = (id: EventId) => Object.values(endsOf(trace, id)).some((end) => scenario.clients.includes(end));
  if (hit.some(isOfClient) || isHitAgain(fault, process, scenario)) return undefined;
  if (survivors(world).includes(process))
    return tolerated(`No request reaches ${process} while it is down; ${recovery}.`);
  const text = `No request reaches ${process} after the crash, and no other replica waits for it.`;
  return { text, isTolerated: true, isOnlyIfHarmless: true };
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
