/** Spanner: two-phase commit between replicated groups, and reads at a timestamp that need no locks. */

import { isInCharge, peerRoles, raftOf, storageOf } from '../raft/algorithm/embedded.ts';
import { defineProtocol, kind, readRuns } from '../toolkit.ts';
import { cast, dollars, names } from './algorithm/accounts.ts';
import { client } from './algorithm/client.ts';
import { flaws, listing } from './algorithm/listing.ts';
import { messages, steps } from './algorithm/messages.ts';
import { options, ownOperations, PAPER } from './algorithm/options.ts';
import { safeTime } from './algorithm/reads.ts';
import type { Server } from './algorithm/replica.ts';
import { server } from './algorithm/server.ts';
import { atomicity, externalConsistency, situations, snapshotComplete } from './claims/claims.ts';
import { nothingBlocked } from './claims/nothing-blocked.ts';
import { controls } from './controls.ts';
import { scene } from './figures/scene.ts';
import { versionsChart } from './figures/versions-chart.ts';
import rooms from './spanner.rooms?raw';
import { outcome } from './story/outcome.ts';
import { tell } from './story/tell.ts';
import { tolerance } from './story/tolerance.ts';
import { measures, waitsFor, work } from './story/work.ts';

/** The inspector lists only the newest versions. */
const LISTED_VERSIONS = 4;

const leads = ({ member }: Server) => isInCharge(member);

export const spanner = defineProtocol({
  id: 'spanner',
  title: 'Spanner',
  source: `${PAPER}, §4`,
  summary:
    'Transfers commit across replicated groups, and an audit reads all accounts at one timestamp, without locks.',
  scene,
  figures: [{ id: 'versions', title: 'Versions', scene: versionsChart }, 'scene'],
  names,
  processes: { usual: 6, min: 6, max: 6 },
  clients: 2,
  // Each shard has a leader and terms of its own.
  band: false,
  kinds: {
    server: kind({
      machine: server,
      timers: ['electionTimeout', 'heartbeat'],
      durable: ({ member }) => storageOf(member),
      role: ({ member }) => String(member.raft.value),
      epoch: { name: 'term', of: ({ member }) => raftOf(member).term },
      facts: [
        { field: 'balance', of: ({ ledger }) => ledger.versions.get(ledger.versions.length - 1)?.balance },
        ({ ledger: { versions } }) =>
          versions
            .slice(Math.max(0, versions.length - LISTED_VERSIONS))
            .map(({ balance, timestamp }) => ({ name: `from timestamp ${timestamp}`, value: dollars(balance) })),
        { field: 'lockedBy', label: 'locked by', of: ({ lock }) => lock?.transfer.client, when: leads },
        {
          field: 'waiting',
          label: 'waiting for the lock',
          set: ({ waiting }) => waiting.map((one) => one.client),
          when: leads,
        },
        { label: 'safe time', of: safeTime, when: leads },
        { label: 'lease until', of: ({ ledger }) => ledger.leaseEnd, when: leads },
      ],
    }),
    client: kind({ machine: client, durable: ['attempt'] }),
  },
  cast,
  messages,
  steps,
  tell,
  outcome,
  work,
  measures,
  waitsFor,
  tolerance,
  options,
  ownOperations,
  roles: peerRoles,
  readsClock: true,
  always: [snapshotComplete, externalConsistency, atomicity],
  atEnd: [nothingBlocked],
  sometimes: situations,
  listing,
  flaws,
  controls,
  rooms,
  runs: readRuns(import.meta.glob('./runs/*.scenario', { query: '?raw', import: 'default', eager: true })),
});
