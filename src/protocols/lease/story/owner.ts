/** Who has the lease, and who believes so. */

import { wipedAt } from '../../common/past-events.ts';
import type { ProcessId, RunSoFar, Trace, TrueTime, World } from '../../toolkit.ts';
import { eventsOfKind, stateIn, statesIn } from '../../toolkit.ts';
import { holderMachine } from '../algorithm/holder.ts';
import { lastStep, messageOf, type Served, type Write } from '../algorithm/messages.ts';
import { clientsJudge } from '../algorithm/options.ts';
import { expires, keepsHolder, keepsToken } from '../algorithm/store.ts';
import { leaseIn, storeMachine } from '../algorithm/store-machine.ts';

/** The latest grant, unless the store has ended it. */
export function currentGrant(trace: Trace) {
  const grant = lastStep('grant', trace);
  const hasEnded = ['expire', 'release'].some((name) => grant && trace.steps(name, grant.id).length > 0);
  return hasEnded ? undefined : grant;
}

/** When the store last granted or renewed a lease. */
export function lastExtension(trace: Trace): TrueTime {
  return Math.max(lastStep('grant', trace)?.at ?? 0, lastStep('renew', trace)?.at ?? 0);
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

/** What a single store has lost in a crash since that time. */
export function forgottenBy(store: ProcessId, since: TrueTime, world: World, run: RunSoFar) {
  const { trace } = run;
  const state = stateIn(storeMachine, world, store);
  if (state?.part !== 'store') return undefined;
  if (wipedAt(run, store) >= since) return 'its grants';
  if (keepsHolder(state) && keepsToken(state)) return undefined;
  const isLater = (id: number) => trace.lanes[trace.lane(id)] === store && trace.at(id) >= since;
  if (!eventsOfKind(trace, 'restart').some(isLater)) return undefined;
  if (keepsHolder(state)) return 'its last token';
  return keepsToken(state) ? 'the holder' : 'its grants';
}

export function leasesExpire(world: World): boolean {
  return statesIn(storeMachine, world).every((store) => clientsJudge(store) || expires(leaseIn(store)));
}

/** A write of this process that has not reached the resource yet. */
export function writeUnderWay({ flights }: World, process: ProcessId): Write | undefined {
  const message = flights.flatMap((one) => (one.from === process && one.type === 'Write' ? [messageOf(one)] : []))[0];
  return message?.type === 'Write' ? message.payload : undefined;
}

/** Whether the client has made up this token, and was never granted it. */
export function isForged({ client, token }: Pick<Served, 'client' | 'token'>, trace: Trace): boolean {
  if (!lastStep('forge', trace, ({ process, detail }) => process === client && detail.forged === token)) return false;
  return !lastStep('grant', trace, ({ detail }) => detail.client === client && detail.token === token);
}

/** The length of this client's leases. */
export function ttlAt(world: World, client: ProcessId): number {
  return stateIn(holderMachine, world, client)?.options.ttl ?? 0;
}
