/** ZooKeeper: sessions, ephemeral nodes and watches, and the lock that clients build from them. */

import { peerRoles, raftOf, storageOf } from '../raft/algorithm/embedded.ts';
import { defineProtocol, judgedBeforeFaults, kind, readRuns } from '../toolkit.ts';
import { client } from './algorithm/client.ts';
import { flaws, listing } from './algorithm/listing.ts';
import { messages, steps } from './algorithm/messages.ts';
import { options, ownOperations, PAPER } from './algorithm/options.ts';
import { server } from './algorithm/server.ts';
import { lockGranted, oneHolder, readsInOrder, twoBelievers } from './claims/claims.ts';
import { controls } from './controls.ts';
import { scene } from './figures/scene.ts';
import { outcome } from './story/outcome.ts';
import { tell } from './story/tell.ts';
import { tolerance } from './story/tolerance.ts';
import { measures, waitsFor, work } from './story/work.ts';
import rooms from './zookeeper.rooms?raw';

export const zookeeper = defineProtocol({
  id: 'zookeeper',
  title: 'ZooKeeper',
  source: PAPER,
  summary:
    'Clients queue for a lock with numbered nodes that end with their sessions. Each watches the node before its own.',
  scene,
  names: { S: 'ZooKeeper', C: 'Client', C1: 'Alice', C2: 'Bob', C3: 'Carol', C4: 'Dave', C5: 'Erin' },
  processes: { usual: 3, min: 3, max: 7 },
  clients: 3,
  kinds: {
    server: kind({
      machine: server,
      timers: ['sessionTimeout', 'electionTimeout', 'heartbeat'],
      extensionTimers: ['checkQuorum'],
      durable: ({ member }) => storageOf(member),
      role: ({ member }) => String(member.raft.value),
      epoch: { name: 'term', of: ({ member }) => raftOf(member).term },
      facts: [
        { field: 'zxid', label: 'zxid', of: ({ tree }) => tree.zxid },
        { field: 'lockQueue', label: 'lock queue', of: ({ tree }) => tree.queue.map(({ name }) => name) },
        { field: 'holder', of: ({ tree }) => tree.queue[0]?.client },
        { field: 'sessions', label: 'sessions', set: ({ tree }) => tree.sessions.map((one) => one.client) },
        { field: 'watches', of: ({ connections }) => connections.flatMap(({ watched }) => watched ?? []).sort() },
        { label: 'watches', of: ({ connections }) => connections.flatMap(({ watched }) => watched ?? []) },
      ],
    }),
    client: kind({
      machine: client,
      timers: ['ping', 'silence'],
      durable: ['xid'],
      role: (_, phase) => (phase === 'holding' || phase === 'waiting' ? phase : 'client'),
      roles: ['client', 'waiting', 'holding'],
    }),
  },
  messages,
  steps,
  tell,
  outcome,
  work,
  measures,
  waitsFor,
  tolerance,
  options,
  operations: ['read', 'write'],
  ownOperations,
  readsClock: true,
  roles: {
    ...peerRoles,
    'pre-candidate': 'seeking',
    client: 'neutral',
    waiting: { title: 'waits for the lock', tone: 'seeking' },
    holding: { title: 'has the lock', tone: 'leading' },
  },
  always: [oneHolder, readsInOrder],
  atEnd: [judgedBeforeFaults(lockGranted)],
  sometimes: [twoBelievers],
  controls,
  listing,
  flaws,
  rooms,
  runs: readRuns(import.meta.glob('./runs/*.scenario', { query: '?raw', import: 'default', eager: true })),
});
