/** Why a payment is booked once despite a fault. */
import { type Fault, type Tolerance, type Trace, type TrueTime, tolerated } from '../../../core/sim/define.ts';
import type { Why } from '../../../core/sim/protocol/tolerance.ts';
import { brokerOf, serverOf } from '../algorithm/cast.ts';
import { stepsIn } from '../algorithm/messages.ts';
import * as strings from '../strings.ts';
import { bookingJobs, extraEntries } from './work.ts';

type Run = Parameters<NonNullable<Tolerance['ofFault']>>[1];

export const tolerance: Tolerance = { ofFault };

function ofFault(fault: Fault, run: Run): Why | undefined {
  const { scenario, trace, hit } = run;
  const [first] = hit;
  if (fault.kind === 'delay' || scenario.faults.some(({ kind }) => kind === 'wipe')) return undefined;
  const booked = bookingJobs(run).filter(({ status }) => status === 'done');
  if (booked.length < trace.operations.length || extraEntries(run) > 0) return undefined;
  const broker = brokerOf(scenario.processes);
  if (broker && fault.kind === 'crash' && scenario.processes.includes(fault.process) && wasHeldAt(trace, fault.at))
    return tolerated(strings.keepsForServer(broker, serverOf(scenario.processes)));
  if (first === undefined) return undefined;
  if (fault.kind === 'duplicate')
    return tolerated(broker && trace.word(first) === 'Publish' && strings.storesOnce(broker));
  if (broker && hit.every((id) => ['Deliver', 'Ack'].includes(trace.word(id))))
    return tolerated(strings.keepsForServer(broker, serverOf(scenario.processes)));
  if (fault.kind === 'drop') return undefined;
  return tolerated(stepsIn('retry', trace).some(({ id }) => id > first) && strings.retriesSafely);
}

function wasHeldAt(trace: Trace, time: TrueTime): boolean {
  const [kept = 0, taken = 0] = (['keep', 'taken'] as const).map(
    (name) => stepsIn(name, trace).filter(({ at }) => at < time).length,
  );
  return kept > taken;
}
