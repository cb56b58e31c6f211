/** Leaderless replication with read and write quorums: ABD's write-back, and the repairs of Amazon's Dynamo. */

import { defineProtocol, judgedBeforeFaults, kind, operationText, readRuns } from '../toolkit.ts';
import { client, clientStorage } from './algorithm/client.ts';
import { entryText } from './algorithm/entry.ts';
import { checkVersions, earlierWrites, impliedStorage, initialReplica } from './algorithm/initial.ts';
import { flaws, listing } from './algorithm/listing.ts';
import { messages, steps } from './algorithm/messages.ts';
import { isStandIn, options } from './algorithm/options.ts';
import { keepsValues, replica, replicaStorage } from './algorithm/replica.ts';
import { standIn } from './algorithm/stand-in.ts';
import { anomalies, linearizable, replicasConverge, seesLastWrite } from './claims/claims.ts';
import { controls, soleSender } from './controls.ts';
import { scene, sceneCaption } from './figures/scene.ts';
import rooms from './quorum.rooms?raw';
import { outcome } from './story/outcome.ts';
import { tell } from './story/tell.ts';
import { tolerance } from './story/tolerance.ts';
import { measures, waitsFor, work } from './story/work.ts';

export const quorum = defineProtocol({
  id: 'quorum',
  title: 'Quorums',
  source: 'Gifford 1979; Attiya, Bar-Noy, Dolev 1995; DeCandia et al. 2007',
  summary: 'Write to W of N replicas and read from R. If R + W > N, every read meets the last finished write.',
  scene,
  sceneCaption,
  figures: ['history'],
  names: { S: 'Replica', F: 'Stand-in', C: 'Client', C1: 'Alice', C2: 'Bob', C3: 'Carol' },
  processes: { usual: 3 },
  clients: 2,
  kinds: {
    replica: kind({
      machine: replica,
      timers: ['compare'],
      durable: replicaStorage,
      ...initialReplica,
      facts: [
        (state) =>
          state.entries.entries().map(([name, { value, version, writer }]) => {
            return { name, value: `${value} (v${version} by ${writer})`, stable: keepsValues(state) };
          }),
      ],
    }),
    standIn: kind({
      machine: standIn,
      timers: ['handoff'],
      durable: ['hints'],
      facts: [
        { field: 'hints', of: ({ hints }) => hints.length },
        { field: 'hintsFor', set: ({ hints }) => hints.map(({ hint }) => hint) },
        ({ hints }) =>
          hints.map(({ hint, entry }) => ({ name: `${entry.key} for ${hint}`, value: entryText(entry), stable: true })),
      ],
    }),
    client: kind({
      machine: client,
      durable: clientStorage,
      facts: [
        { label: 'operation', of: ({ round }) => round && operationText(round.operation), none: 'none' },
        { label: 'answered', of: ({ round }) => round?.heard },
        { label: 'requests', of: 'request', stable: true },
        { label: 'waiting', of: ({ queue }) => queue.length },
      ],
    }),
  },
  cast: {
    kindOf: (process) => (isStandIn(process) ? 'standIn' : 'replica'),
    check: (processes) =>
      processes.every(isStandIn) ? 'names with an F are stand-ins: add a replica, such as S1' : undefined,
  },
  messages,
  steps,
  tell,
  outcome,
  work,
  measures,
  waitsFor,
  tolerance,
  impliedStorage,
  earlierWrites,
  checkScenario: checkVersions,
  options,
  controls,
  soleSender,
  operations: ['read', 'write'],
  fieldAliases: { value: 'x' },
  roles: { replica: 'following', 'stand-in': { title: 'stand-in', says: 'is a stand-in', tone: 'neutral' } },
  always: [seesLastWrite, linearizable],
  atEnd: [judgedBeforeFaults(replicasConverge)],
  sometimes: anomalies,
  flaws,
  listing,
  rooms,
  runs: readRuns(import.meta.glob('./runs/*.scenario', { query: '?raw', import: 'default', eager: true })),
});
