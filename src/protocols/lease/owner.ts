/** Who has the lease, and who believes so. */
import { type ProcessId, stateIn, statesIn, type Trace, type World } from '../../core/sim/define.ts';
import { holderMachine } from './holder-machine.ts';
import { stepsIn } from './messages.ts';
import { storeMachine } from './store-machine.ts';

/** The latest grant, unless the store has ended it. */
export function currentGrant(trace: Trace) {
  const [grant] = stepsIn('grant', trace, { latest: 1 });
  const hasEnded = ['expire', 'release'].some((name) => grant && trace.steps(name, grant.id).length > 0);
  return hasEnded ? undefined : grant;
}

/** The token under which a client believes that it holds the lease; 0: none. */
export function tokenOf(world: World, process: ProcessId): number {
  return stateIn(holderMachine, world, process)?.token ?? 0;
}

/** Whether client and store agree that the client holds the lease. */
export function holdsLease(process: ProcessId, world: World, trace: Trace): boolean {
  const grant = currentGrant(trace)?.detail;
  const isForgotten = statesIn(storeMachine, world).some((one) => one.part === 'store' && one.holder !== process);
  return !isForgotten && grant?.client === process && grant.token === tokenOf(world, process);
}
