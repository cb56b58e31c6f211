/** Connectivity checks, the premise of most liveness claims. */

import type { ProcessId } from '../../model/scenario.ts';
import type { LiveWorld } from '../protocol/claims.ts';

export function connectedBothWays(world: LiveWorld, one: ProcessId, other: ProcessId): boolean {
  return world.connected(one, other) && world.connected(other, one);
}

/** Whether every process is up and no link between them is cut. Ignores clients. */
export function allConnected(world: LiveWorld): boolean {
  const { processes } = world;
  return processes.every(
    (one) => world.statusOf(one) === 'up' && processes.every((other) => other === one || world.connected(one, other)),
  );
}
