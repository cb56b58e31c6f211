/** The whole ring, as no node can see it: for claims and the scene. */
import { type ProcessId, type ProcessState, stateOf } from '../../toolkit.ts';
import { clockwiseFrom, isBetween, placeOf } from '../algorithm/identifiers.ts';
import { node } from '../algorithm/node.ts';
import type { ChordNode } from '../algorithm/state.ts';

/** The nodes that have joined and not crashed. A paused one is still a member. */
export type Members = ReadonlyMap<ProcessId, ChordNode>;

export function membersAmong(processes: readonly Pick<ProcessState, 'status' | 'snapshot'>[]): Members {
  const states = processes.flatMap(({ status, snapshot }) =>
    status === 'crashed' ? [] : (stateOf(node, snapshot) ?? []),
  );
  return new Map(states.filter(({ status }) => status === 'member').map((state) => [state.id, state]));
}

/** Zave's best successor: the first live node in its list. */
export function liveSuccessor(members: Members, id: ProcessId): ProcessId | undefined {
  return members.get(id)?.successors.find((successor) => members.has(successor));
}

/** The cycles of best successors, each in the order of its pointers. A node that has just joined is on none. */
export function ringsOf(members: Members): readonly (readonly ProcessId[])[] {
  const rings: ProcessId[][] = [];
  const seen = new Set<ProcessId>();
  for (const start of members.keys()) {
    const way: ProcessId[] = [];
    let at: ProcessId | undefined = start;
    for (; at !== undefined && !seen.has(at); at = liveSuccessor(members, at)) {
      seen.add(at);
      way.push(at);
    }
    if (at !== undefined && way.includes(at)) rings.push(way.slice(way.indexOf(at)));
  }
  return rings;
}

/** Why the best successors do not form one ordered ring that every member reaches; undefined if they do. */
export function ringDefect(members: Members): string | undefined {
  const stranded = members.keys().find((id) => liveSuccessor(members, id) === undefined);
  if (stranded !== undefined) return `${stranded} knows no live successor`;
  const [ring = [], other] = ringsOf(members);
  if (other !== undefined) return `${ring[0]} and ${other[0]} are on two separate rings`;
  const skipping = ring.find((id, index) =>
    ring.some((one) => isBetween(id, one, placeOf(ring[index + 1] ?? ring[0] ?? id))),
  );
  return skipping && `the ring is out of order after ${skipping}`;
}

/** A member whose successor is not the next member clockwise. */
export function withWrongSuccessor(members: Members): ChordNode | undefined {
  const order = clockwiseFrom(0, [...members.keys()]);
  return members.values().find(({ id, successors }) => successors[0] !== order[(order.indexOf(id) + 1) % order.length]);
}
