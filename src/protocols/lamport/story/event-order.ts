/** Compares the order of each process's events in two runs. */
import { isSame } from '../../../core/base/is-same.ts';
import type { FinishedRun, ProcessId, Trace } from '../../../core/sim/define.ts';

function stampsOf(trace: Trace, process: ProcessId) {
  return trace.steps('stamp').flatMap((id) => {
    const event = trace.seen(id);
    return event.kind === 'step' && event.process === process ? [event.detail] : [];
  });
}

/** Some message arrives, and every process has the same events with the same timestamps. */
export function keepsOrder({ scenario, trace }: FinishedRun, before: FinishedRun): boolean {
  return (
    trace.count('receive', 0, trace.length) > 0 &&
    scenario.processes.every((id) => isSame(stampsOf(trace, id), stampsOf(before.trace, id)))
  );
}

/** A process that has a receive event where it had another kind of event, or the other way round. */
export function reorderedProcess({ scenario, trace }: FinishedRun, before: FinishedRun): ProcessId | undefined {
  return scenario.processes.find((id) => {
    const earlier = stampsOf(before.trace, id);
    return stampsOf(trace, id).some(({ from }, index) => index < earlier.length && from !== earlier[index]?.from);
  });
}
