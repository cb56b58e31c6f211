/** The whole network at one time, which no router sees. */
import { isCut, type ProcessId, type World } from '../../toolkit.ts';
import { type Network, routerOf } from '../claims/tables.ts';

export function networkOf(world: World): Network {
  return {
    routers: world.processes.filter(({ status }) => status === 'up').map(({ snapshot }) => routerOf(snapshot)),
    connected: (from, to) => !isCut(world, from, to),
  };
}

/** Whether the next hops lead from this router back to it. */
export function isInLoop(start: ProcessId, { routers }: Network): boolean {
  const reached = new Set([start]);
  for (const at of reached) {
    const next = routers.find(({ id }) => id === at)?.route?.next;
    if (next === start) return true;
    if (next) reached.add(next);
  }
  return false;
}
