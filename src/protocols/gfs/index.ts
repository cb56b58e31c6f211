/** Record append on one chunk of the Google File System. */

import { defineProtocol, kind, operationText, readRuns } from '../toolkit.ts';
import { NO_REPLICA } from './algorithm/chunk.ts';
import { type Chunkserver, chunkserver } from './algorithm/chunkserver.ts';
import { client } from './algorithm/client.ts';
import { flaws, listing } from './algorithm/listing.ts';
import { available, master } from './algorithm/master.ts';
import { messages, steps } from './algorithm/messages.ts';
import { isMaster, options, ownOperations, PAPER } from './algorithm/options.ts';
import { acknowledgedEverywhere, noStaleLocation, onePrimary, situations } from './claims/claims.ts';
import { controls } from './controls.ts';
import { scene } from './figures/scene.ts';
import rooms from './gfs.rooms?raw';
import { outcome } from './story/outcome.ts';
import { tell } from './story/tell.ts';
import { tolerance } from './story/tolerance.ts';
import { measures, waitsFor, work } from './story/work.ts';

const pushedData = ({ buffer }: Chunkserver) => Object.values(buffer).map(({ text }) => text);

export const gfs = defineProtocol({
  id: 'gfs',
  title: 'Google File System',
  source: `${PAPER}, §2.7, §3.1–3.3, §4.5`,
  summary: 'A primary picks each record’s offset for all replicas. A failed append is retried, and never undone.',
  scene,
  names: { M: 'Master', S: 'Replica', C: 'Client', C1: 'Alice', C2: 'Bob' },
  processes: { usual: 4, min: 2, max: 8 },
  clients: 2,
  readsClock: true,
  kinds: {
    chunkserver: kind({
      machine: chunkserver,
      timers: ['heartbeat', 'writeTimeout'],
      durable: ['chunk', 'version'],
      facts: [
        {
          field: 'version',
          label: 'version',
          of: (one) => (one.version === NO_REPLICA ? null : one.version),
          stable: true,
        },
        { field: 'chunkLength', label: 'length', of: ({ chunk }) => chunk.length, stable: true },
        { field: 'pushed', of: pushedData },
        { label: 'pushed data', of: (state) => pushedData(state).join(', ') || null },
        {
          field: 'unconfirmed',
          label: 'unconfirmed offsets',
          of: ({ pending }) => pending.map((one) => one.mutation.offset),
        },
      ],
    }),
    master: kind({
      machine: master,
      timers: ['check'],
      durable: ['version', 'proposed'],
      facts: [
        'version',
        { field: 'primary', label: 'primary', of: ({ lease }) => lease?.primary },
        { field: 'replicas', label: 'listed replicas', set: available },
      ],
    }),
    client: kind({
      machine: client,
      timers: ['cacheTimeout'],
      durable: ['request'],
      facts: [
        { label: 'operation', of: ({ current }) => current && operationText(current) },
        { label: 'attempt', of: ({ current, attempt }) => current && attempt },
        { label: 'cached replicas', of: ({ cache, isCacheValid }) => (isCacheValid ? cache?.replicas : null) },
      ],
    }),
  },
  cast: {
    kindOf: (process) => (isMaster(process) ? 'master' : 'chunkserver'),
    named: (count) => ['M1', ...Array.from({ length: count - 1 }, (_, index) => `S${index + 1}`)],
    check: (processes) =>
      processes.filter(isMaster).length === 1
        ? undefined
        : 'one process is the master: one named with an M, such as M1',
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
  ownOperations,
  roles: {
    primary: 'leading',
    secondary: 'following',
    unleased: { title: 'has no lease out', tone: 'neutral' },
    recovering: 'seeking',
    granting: { title: 'raises the version', tone: 'seeking' },
    leased: { title: 'has granted a lease', tone: 'neutral' },
  },
  always: [acknowledgedEverywhere, onePrimary, noStaleLocation],
  sometimes: situations,
  listing,
  flaws,
  controls,
  rooms,
  runs: readRuns(import.meta.glob('./runs/*.scenario', { query: '?raw', import: 'default', eager: true })),
});
