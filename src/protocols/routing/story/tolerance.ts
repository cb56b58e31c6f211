/** Why the tables get over a fault. */
import { say } from '#say';
import { type Fault, type FaultedRun, harmful, type Tolerance, type Why } from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';

export const tolerance: Tolerance = { ofFault };

function ofFault(fault: Fault, run: FaultedRun): Why {
  const { trace, hit, hitsOnly } = run;
  if (fault.kind === 'drop' && hitsOnly('Packet') && !trace.streams)
    return harmful('Routers only forward packets: none sends a lost one again.');
  const changes = stepsIn('route', trace).filter(({ at }) => at >= fault.at);
  if (fault.kind === 'crash' || fault.kind === 'wipe')
    return (
      changes.some(({ process, detail }) => process === fault.process && detail.next !== null) &&
      say`${fault.process} forgets its table, and learns a route again from its neighbors’ updates.`
    );
  if (hit.length === 0 || changes.length > 0 || hit.some((id) => trace.word(id) === 'Packet')) return undefined;
  const isUsed = (process: string, next: string) => stepsIn('route', trace, { process }).at(-1)?.detail.next === next;
  return (
    fault.kind === 'cut' &&
    stepsIn('forget', trace).some(({ at }) => at >= fault.at) &&
    !isUsed(fault.from, fault.to) &&
    !isUsed(fault.to, fault.from) &&
    'No route needs this link, so no table changes.'
  );
}
