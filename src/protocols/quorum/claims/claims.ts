/** What quorums promise, and the anomalies that a weaker setting allows. */

import type { Claim, EventId, LiveWorld, ProcessId, Situation, TrueTime } from '../../toolkit.ts';
import {
  allConnected,
  broken,
  highestOf,
  linearizabilityMonitor,
  notPromised,
  stateOf,
  undecided,
  upheld,
  whileTimely,
} from '../../toolkit.ts';
import { entryText } from '../algorithm/entry.ts';
import { earlierWrites } from '../algorithm/initial.ts';
import { replicasOf } from '../algorithm/options.ts';
import { replica } from '../algorithm/replica.ts';
import { standIn } from '../algorithm/stand-in.ts';
import { eventsOf, type Floors, findMiss, type Kind, NO_FLOORS, OPERATION_STEPS } from './misses.ts';
import { whileQuorumsOverlap } from './premises.ts';

export const seesLastWrite = whileQuorumsOverlap<Floors>({
  id: 'sees-last-write',
  claim: 'If R + W > N, no finished write is missed: a read returns it or a newer one, and a write replaces it.',
  source: 'Gifford 1979',
  on: OPERATION_STEPS,
  start: NO_FLOORS,
  observe(floors, world, event) {
    const [next, miss] = findMiss('write', floors, world, event);
    if (miss === undefined) return [next, undefined];
    const { kind, earlier, later } = miss;
    const message = `${later.client} ${kind}s ${entryText(later.entry)} after ${earlier.client} has finished writing ${entryText(earlier.entry)}.`;
    return [next, broken(eventsOf(miss), message)];
  },
});

export const linearizable = whileQuorumsOverlap(
  linearizabilityMonitor('Attiya, Bar-Noy, Dolev 1995', { earlier: earlierWrites }),
  { needsWriteBack: true },
);

function anomaly(id: string, title: string, kind: Kind, after: Kind): Situation<Floors> {
  return {
    id,
    title,
    on: OPERATION_STEPS,
    start: NO_FLOORS,
    observe(floors, world, event) {
      const [next, miss] = findMiss(after, floors, world, event);
      return [next, miss?.kind === kind ? eventsOf(miss) : undefined];
    },
  };
}

export const anomalies = [
  anomaly('stale-read', 'Stale read: a read misses a finished write', 'read', 'write'),
  anomaly('new-then-old', 'New, then old: a read returns an older value than an earlier read', 'read', 'read'),
  anomaly('lost-write', 'Lost write: a write gets a lower version than an earlier write', 'write', 'write'),
];

/** Memory: the last event that changed a replica or disturbed a comparison. */
const convergence: Claim<{ readonly at: TrueTime; readonly event: EventId }> = {
  id: 'replicas-converge',
  claim: 'With anti-entropy, all replicas hold the same values soon after writes and faults end.',
  source: 'DeCandia et al. 2007, §4.7',
  on: ['fault', 'lost', 'store'],
  start: { at: 0, event: 0 },
  observe: (_, world, { id }) => [{ at: world.now, event: id }, undefined],
  conclude(last, world) {
    if (!world.option('antiEntropy')) return notPromised('without anti-entropy, a replica can stay behind for good');
    if (world.processes.some((id) => stateOf(standIn, world.snapshotOf(id))?.hints.length))
      return undecided('A stand-in still keeps a write.');
    const [first = '', ...others] = replicasOf(world.processes);
    const different = others.find((id) => contentOf(world, id) !== contentOf(world, first));
    if (different === undefined) return upheld();
    // Each replica starts within two intervals and then meets all others. A clock may run at half speed.
    const cycle = 2 * (others.length + 2) * highestOf(world, 'compareEvery');
    const isOverdue = allConnected(world) && world.duration - last.at > cycle + 3 * roundTrip(world);
    const message = `${first} and ${different} still differ at the end of the run.`;
    return isOverdue ? broken([last.event], message) : undecided(message);
  },
};

export const replicasConverge = whileTimely(convergence, roundTrip);

function roundTrip(world: LiveWorld): number {
  return highestOf(world, 'requestTimeout');
}

function contentOf(world: LiveWorld, id: ProcessId): string {
  const entries = stateOf(replica, world.snapshotOf(id))?.entries.entries() ?? [];
  return JSON.stringify(entries.map(([key, { value, version, writer }]) => [key, value, version, writer]));
}
