/** What one sender or one packet means to the others on the line. */
import { say } from '#say';
import { type Fault, type FaultedRun, harmful, type Tolerance, type Why } from '../../../core/sim/define.ts';
import { sendersIn } from '../algorithm/cast.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { hasCircuits, switchIn } from '../algorithm/switch.ts';

export const tolerance: Tolerance = { despite: ['no-reservation'], ofFault };

function ofFault(fault: Fault, { scenario, trace, world, hit }: FaultedRun): Why {
  if (fault.kind === 'duplicate') return 'A copy takes at most one more slot, and tells the receiver nothing new.';
  if (hit.length > 0 && fault.kind !== 'delay')
    return harmful(trace.streams ? undefined : 'Neither the switch nor a sender sends a lost packet again.');
  if (!('process' in fault) || !sendersIn(scenario.processes).includes(fault.process)) return undefined;
  const { kind, process } = fault;
  const isReserved = hasCircuits(switchIn(world));
  if (isReserved && scenario.flaws.includes('no-reservation')) return undefined;
  if (kind === 'trigger' && stepsIn('file', trace, { process }).some(({ at }) => at === fault.at))
    return isReserved
      ? say`${process} may use only its own slots, so its file does not delay the call.`
      : say`The file of ${process} goes into the shared queue, where the call must wait its turn behind it.`;
  if (kind !== 'crash' && kind !== 'pause') return undefined;
  return isReserved
    ? say`${process} sends nothing meanwhile, but its slots stay reserved, so no other sender gains.`
    : say`${process} sends nothing meanwhile and has no reserved slots, so the others can use the whole line.`;
}
