/** None of the algorithms has a timeout: they bear any delay, and no loss. */
import { type Fault, harmful, statesIn, type Tolerance, tolerated } from '../../../core/sim/define.ts';
import type { Why } from '../../../core/sim/protocol/tolerance.ts';
import { coordinatorOf } from '../algorithm/central.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { node } from '../algorithm/node.ts';

type FaultedRun = Parameters<NonNullable<Tolerance['ofFault']>>[1];

export const tolerance: Tolerance = { ofFault };

function ofFault(fault: Fault, { trace, world, hit }: FaultedRun): Why | undefined {
  const [state] = statesIn(node, world);
  if (state === undefined) return undefined;
  const { algorithm } = state.options;
  if (fault.kind === 'delay')
    return tolerated('The algorithm has no timeouts, so a late message can only make a node wait.');
  if (
    fault.kind === 'duplicate' &&
    algorithm !== 'token-ring' &&
    hit.some((id) => ['Reply', 'Grant'].includes(trace.word(id)))
  )
    return tolerated('A permission names the request that it answers, so its copy cannot let a node in again.');
  if (fault.kind !== 'crash' && fault.kind !== 'pause' && fault.kind !== 'isolate') return undefined;
  const { process } = fault;
  if (algorithm === 'token-ring') return harmful(`The token must pass every node of the ring, ${process} too.`);
  if (algorithm !== 'central') return harmful(`A node enters only with a reply from every other node, ${process} too.`);
  if (process === coordinatorOf(state))
    return harmful(`${process} is the coordinator, and every entry needs its grant.`);
  const othersEnter = stepsIn('enter', trace).some((one) => one.at >= fault.at && one.process !== process);
  const text = `A node needs only the coordinator’s grant, and no permission from ${process}.`;
  return othersEnter ? { text, isTolerated: true, isOnlyIfHarmless: true } : undefined;
}
