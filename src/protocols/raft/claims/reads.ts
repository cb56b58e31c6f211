/** What is promised of reads: it depends on how they are served. */

import { bilingual } from '#language';
import type { Claim, EventId, Finding, LiveWorld, Monitor, Step } from '../../toolkit.ts';
import {
  allConnected,
  broken,
  highestOf,
  lagsTooFar,
  linearizabilityMonitor,
  lowestOf,
  PersistentMap,
  rangeOf,
  rateOf,
  undecided,
  upheld,
  whileClocksAgree,
  whileTimely,
} from '../../toolkit.ts';
import { earlierWrites } from '../algorithm/initial.ts';
import { lastIndex, termAt } from '../algorithm/log.ts';
import type { steps } from '../algorithm/messages.ts';
import { configurationAt, isVoter } from '../algorithm/quorum.ts';
import * as strings from '../strings.ts';
import { shortestTimeout } from './election.ts';
import { contextOf, leads } from './finding.ts';

const checker = linearizabilityMonitor('Raft §8; Ongaro’s dissertation §6.4', {
  claim:
    'With reads by log, read index or leader lease clients see one up-to-date copy (by lease: while clocks keep within the assumed drift).',
  earlier: earlierWrites,
});

const resting = whileClocksAgree(
  checker,
  (world) => world.option('reads') === 'lease' && tooFarApart(world),
  'Clocks run further apart than the lease of the leader allows for: from here on nothing is promised.',
);

/** The other policies are choices, not faults: there it promises nothing, and says so. */
export const linearizable: Monitor<typeof resting.start> = {
  ...resting,
  observe: (memory, world, event) => (isPromised(world) ? resting.observe(memory, world, event) : [memory, undefined]),
  conclude: (memory, world) =>
    isPromised(world)
      ? resting.conclude?.(memory, world)
      : leasesDiffer(world)
        ? undecided(bilingual(strings.notPromisedWithLeases))
        : notPromised(world),
};

function isPromised(world: LiveWorld): boolean {
  return ['log', 'read-index', 'lease'].includes(String(world.option('reads'))) && !leasesDiffer(world);
}

/** The server with the longest lease may lead, and trust it when the others already vote again. */
function leasesDiffer(world: LiveWorld): boolean {
  return world.option('reads') === 'lease' && lowestOf(world, 'leaderLease') < highestOf(world, 'leaderLease');
}

function notPromised(world: LiveWorld): Finding {
  return undecided(bilingual(strings.notPromised, String(world.option('reads'))));
}

function tooFarApart(world: LiveWorld): boolean {
  const rates = world.processes.map((process) => rateOf(world, process));
  return world.processes.some((id) => lagsTooFar([rateOf(world, id)], rates, Number(world.option('assumedDrift', id))));
}

/** Memory: by client, how far it has seen, and the event that showed it. */
export type Seen = PersistentMap<{ readonly index: number; readonly event: EventId }>;

/**
 * Reads that show longer and longer prefixes of one log, each client's own writes among them, are in the log's order:
 * that is what sequential consistency needs.
 */
export const readsInOrder: Monitor<Seen, Step<typeof steps, 'seen'>> = {
  id: 'reads-in-order',
  claim:
    'With reads by log, read index or a pinned follower no client sees less than it has seen before: sequential consistency.',
  type: 'safety',
  source: 'Lamport 1979; Terry et al. 1994: session guarantees',
  on: ['seen'],
  start: PersistentMap.empty(),
  observe(seen, world, step) {
    if (!['read-index', 'pinned-follower'].includes(String(world.option('reads')))) return [seen, undefined];
    const client = step.process;
    const { index } = step.detail;
    const before = seen.get(client);
    if (before === undefined || index >= before.index) return [seen.set(client, { index, event: step.id }), undefined];
    const message = bilingual(strings.readGoesBack, client, index, before.index);
    return [seen, broken([before.event, step.id], message)];
  },
  conclude: (_, world) =>
    ['lease', 'leader-local', 'any-follower'].includes(String(world.option('reads'))) ? notPromised(world) : undefined,
};

/** How long it must have been quiet before all are expected to agree, in longest election timeouts. */
const QUIET = 5;

/** Memory: when something last changed, or a fault began or ended. */
const convergesInTime: Claim<{ readonly since: number }> = {
  id: 'converges',
  claim: 'When writes stop and faults are over, all replicas come to the same state.',
  source: 'Vogels 2009: eventual consistency',
  on: ['append', 'role', 'fault', 'crash', 'restart', 'pause', 'resume'],
  start: { since: 0 },
  observe: (_, world) => [{ since: world.now }, undefined],
  conclude({ since }, world) {
    const { processes } = world;
    const longest = highestOf(world, 'electionTimeout');
    // One server with a longer timeout of its own delays only the finding that a replica stays behind.
    const common = rangeOf(world.option('electionTimeout'))[1];
    const usual = world.optionValues('electionTimeout').some((one) => rangeOf(one)[1] === common) ? common : longest;
    if (!allConnected(world) || world.now - since < QUIET * usual) return undefined;
    // Without an entry of its own term a leader cannot commit what older terms have left (§8).
    const stuck = processes.some((process) => {
      const { log, term } = contextOf(world, process);
      return leads(world, process) && termAt(log, lastIndex(log)) !== term && lastIndex(log) > 0;
    });
    if (stuck) return undefined;
    const applied = processes.map((process) => contextOf(world, process).lastApplied);
    const most = Math.max(...applied);
    const members = configurationAt(contextOf(world, processes[applied.indexOf(most)] ?? ''), most);
    const behind = processes.find((process, place) => applied[place] !== most && isVoter(members, process));
    if (behind === undefined) return upheld(bilingual(strings.allApplied, most));
    return world.now - since < QUIET * longest ? undefined : broken([], bilingual(strings.staysBehind, behind));
  },
};

export const converges: Monitor = whileTimely(convergesInTime, shortestTimeout);
