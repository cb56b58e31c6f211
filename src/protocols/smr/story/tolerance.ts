/** Only the sequencer is needed, replicas fetch what they miss, and no command takes effect twice. */
import type { Words } from '#say';
import {
  type EventId,
  type Fault,
  ifHarmless,
  type ProcessId,
  type RunSoFar,
  silences,
  type Tolerance,
} from '../../../core/sim/define.ts';
import { payloadAt, stepsIn } from '../algorithm/messages.ts';
import * as strings from '../strings.ts';

export const tolerance: Tolerance = {
  despite: ['operation-reads-local-clock', 'skip-duplicate-check'],
  ofFault(fault, run) {
    const fetcher = catchesUp(fault, run, run.hit);
    return fetcher ? strings.fetchesLater(fetcher) : ifHarmless(whyHarmless(fault, run, run.hit));
  },
};

/** The replica that loses entries to the fault, and applies them later. */
function catchesUp(fault: Fault, { scenario, trace }: RunSoFar, hit: readonly EventId[]): ProcessId | undefined {
  const appliesAfter = (process: ProcessId, index: number, since: number) =>
    stepsIn('apply', trace, { process }).some(
      ({ at, detail }) => at > since && detail.index === index && !detail.replayed,
    );
  // An outage of the sequencer matters because no command gets an index.
  if ('process' in fault && fault.process === scenario.processes[0]) return undefined;
  if (fault.kind === 'wipe')
    return stepsIn('apply', trace, { process: fault.process }).some(({ at }) => at < fault.at) &&
      appliesAfter(fault.process, 1, fault.at)
      ? fault.process
      : undefined;
  const send = hit.find((id) => trace.word(id) === 'Entries');
  if (send === undefined || fault.kind === 'delay' || fault.kind === 'duplicate') return undefined;
  const to = trace.lanes[trace.to(send)] ?? '';
  const index = (payloadAt('Entries', trace, send)?.after ?? 0) + 1;
  return appliesAfter(to, index, trace.at(send)) ? to : undefined;
}

function whyHarmless(fault: Fault, { scenario, trace }: RunSoFar, [send]: readonly EventId[]): Words | undefined {
  if (fault.kind === 'trigger') return fault.timer === 'catchUp' ? strings.fetchOnlyAsks : undefined;
  if (silences(fault)) {
    const { process, at, until = Infinity } = fault;
    const goesOn = stepsIn('append', trace).some((one) => one.at > at && one.at < until);
    return goesOn && scenario.processes.indexOf(process) > 0 ? strings.waitsForNoReplica(process) : undefined;
  }
  if (fault.kind !== 'duplicate' || send === undefined) return undefined;
  if (trace.word(send) === 'Entries') return strings.knowsIndex;
  if (scenario.flaws.includes('skip-duplicate-check')) return undefined;
  return ['Request', 'Order'].includes(trace.word(send)) ? strings.repeatIsHarmless : undefined;
}
