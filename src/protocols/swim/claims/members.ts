/** Which nodes are really in the group, whatever the lists say. */
import { type LiveWorld, type ProcessId, stateOf } from '../../toolkit.ts';
import { hasLeft, type Member } from '../algorithm/list.ts';
import { member } from '../algorithm/member.ts';
import type { Change } from '../algorithm/messages.ts';

export function isMistake({ member: id, from }: Change, world: LiveWorld): boolean {
  return from === null && isInGroup(world, id);
}

/** It has neither crashed nor left. It may be paused. */
export function isInGroup(world: LiveWorld, id: ProcessId): boolean {
  const state = stateOf(member, world.snapshotOf(id));
  return world.statusOf(id) !== 'crashed' && state !== undefined && !hasLeft(state);
}

/** The state of a node that is up and has not left. */
export function running(world: LiveWorld, id: ProcessId): Member | undefined {
  return world.statusOf(id) === 'up' && isInGroup(world, id) ? stateOf(member, world.snapshotOf(id)) : undefined;
}

/** The first running node for which `find` gives another node, with that node. */
export function findPair(
  world: LiveWorld,
  find: (state: Member) => ProcessId | undefined,
): readonly [ProcessId, ProcessId] | undefined {
  for (const id of world.processes) {
    const state = running(world, id);
    const other = state && find(state);
    if (other !== undefined) return [id, other];
  }
  return undefined;
}
