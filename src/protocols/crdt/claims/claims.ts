/** Strong eventual consistency, and what the set and causal delivery promise besides. */
import type { Claim, EventId, LiveWorld, ProcessId, Step, TrueTime } from '../../toolkit.ts';
import {
  allConnected,
  broken,
  highestOf,
  PersistentMap,
  PersistentVector,
  situationAt,
  stateOf,
  undecided,
  upheld,
  whileTimely,
} from '../../toolkit.ts';
import { isSameState, type Update } from '../algorithm/data.ts';
import { steps, updateText } from '../algorithm/messages.ts';
import { SHAPIRO } from '../algorithm/options.ts';
import { hasApplied, type Replica, replica, updatesKey } from '../algorithm/replica.ts';
import { covers, tagText } from '../algorithm/types/ids.ts';

const CHANGES = ['update', 'apply', 'merge'] as const;
type Changed = Step<typeof steps, (typeof CHANGES)[number]>;

function replicaIn(world: LiveWorld, id: ProcessId): Replica | undefined {
  return stateOf(replica, world.snapshotOf(id));
}

export function haveSameState(one: Replica | undefined, other: Replica | undefined): boolean {
  return one !== undefined && other !== undefined && isSameState(one.data, other.data);
}

export const sameUpdatesSameState: Claim<null, Changed> = {
  id: 'same-updates-same-state',
  claim: 'Replicas that have applied the same updates have the same state.',
  source: SHAPIRO,
  on: CHANGES,
  start: null,
  observe(_, world, { id, process }) {
    const state = replicaIn(world, process);
    const key = state && updatesKey(state);
    const different = state?.setup.peers.find((peer) => {
      const other = replicaIn(world, peer);
      return other !== undefined && updatesKey(other) === key && !haveSameState(state, other);
    });
    if (different === undefined) return [null, undefined];
    return [null, broken([id], `${process} and ${different} have applied the same updates, but their states differ.`)];
  },
};

/** Memory: by origin, its increments and its decrements so far. */
export const countedOnce: Claim<PersistentMap<number>, Changed> = {
  id: 'counted-once',
  claim: 'No counter has more increments or decrements than were made.',
  source: SHAPIRO,
  on: CHANGES,
  start: PersistentMap.empty(),
  observe(made, world, event) {
    if (event.name === 'update') {
      const { origin, op } = event.detail.update;
      const counts = op === 'increment' || op === 'decrement';
      return [counts ? made.set(origin + op, (made.get(origin + op) ?? 0) + 1) : made, undefined];
    }
    for (const [op, vector] of Object.entries(replicaIn(world, event.process)?.data.counter ?? {}))
      for (const [origin, number] of Object.entries(vector)) {
        const real = made.get(origin + op) ?? 0;
        if (number <= real) continue;
        const message = `${event.process} counts ${number} ${op}s of replica ${origin.toUpperCase()}, which has made ${real}.`;
        return [made, broken([event.id], message)];
      }
    return [made, undefined];
  },
};

/** By origin and element, the removes so far. */
type Removes = PersistentMap<PersistentVector<{ readonly update: Update; readonly event: EventId }>>;

export const removedStaysRemoved: Claim<Removes, Changed> = {
  id: 'removed-stays-removed',
  claim: 'A removed element stays removed. Only an add that the remover had not seen can bring it back.',
  source: SHAPIRO,
  on: CHANGES,
  start: PersistentMap.empty(),
  observe(removes, world, event) {
    if (event.name === 'update') {
      const { update } = event.detail;
      if (update.op !== 'remove') return [removes, undefined];
      const key = update.origin + update.element;
      return [
        removes.set(key, (removes.get(key) ?? PersistentVector.empty()).push({ update, event: event.id })),
        undefined,
      ];
    }
    const state = replicaIn(world, event.process);
    if (state === undefined) return [removes, undefined];
    for (const member of state.data.set)
      for (const origin of Object.keys(state.data.seen)) {
        const all = removes.get(origin + member.element) ?? PersistentVector.empty();
        // The removes that had seen this add are the latest ones of their origin.
        for (let index = all.length - 1; index >= 0; index -= 1) {
          const remove = all.get(index);
          if (remove === undefined || !covers(remove.update.needs, member)) break;
          if (!hasApplied(state, remove.update)) continue;
          const message = `${event.process} has ${member.element} from add ${tagText(member)}, although it knows that ${tagText(remove.update)} removed it.`;
          return [removes, broken([remove.event, event.id], message)];
        }
      }
    return [removes, undefined];
  },
};

/** Memory: by replica and origin, how many updates it has applied. */
export const causalOrder: Claim<PersistentMap<number>, Step<typeof steps, 'update' | 'apply'>> = {
  id: 'causal-order',
  claim: 'A replica applies an operation only after all that its origin had seen.',
  source: 'Birman, Schiper, Stephenson 1991',
  on: ['update', 'apply'],
  start: PersistentMap.empty(),
  observe(applied, _, { id, process, name, detail: { update } }) {
    const [origin, number] =
      Object.entries(update.needs).find(([one, needed]) => (applied.get(one + process) ?? 0) < needed) ?? [];
    if (name === 'update' || origin === undefined || number === undefined)
      return [applied.set(update.origin + process, update.number), undefined];
    return [
      applied,
      broken(
        [id],
        `${process} applies ${updateText(update)} before ${tagText({ origin, number })}, on which it depends.`,
      ),
    ];
  },
  inapplicable: (_, run) =>
    run.option('replication') === 'state'
      ? 'replicas send states, and a state includes all that came before it.'
      : undefined,
};

/** Memory: the last event that changed a replica or disturbed a sync. */
const convergence: Claim<{ readonly at: TrueTime; readonly event: EventId }> = {
  id: 'replicas-converge',
  claim: 'All replicas have the same state soon after updates and faults end.',
  source: SHAPIRO,
  on: ['fault', 'lost', ...CHANGES],
  start: { at: 0, event: 0 },
  observe: (_, world, { id }) => [{ at: world.now, event: id }, undefined],
  conclude(last, world) {
    const [first = '', ...others] = world.processes;
    const different = others.find((id) => !haveSameState(replicaIn(world, id), replicaIn(world, first)));
    if (different === undefined) return upheld();
    // A clock may run at half speed, and one sync may be delayed.
    const deadline = 4 * highestOf(world, 'syncEvery') + roundTrip(world);
    const message = `${first} and ${different} still differ at the end of the run.`;
    return allConnected(world) && world.duration - last.at > deadline
      ? broken([last.event], message)
      : undecided(message);
  },
};

export const replicasConverge = whileTimely(convergence, roundTrip);

function roundTrip(world: LiveWorld): number {
  return highestOf(world, 'requestTimeout');
}

export const heldBack = situationAt(steps, 'hold', {
  id: 'held-back',
  title: 'An operation arrives before one that it depends on, and is held back',
});
