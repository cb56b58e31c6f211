/** Primary-backup replication: one server takes the writes and ships its log, and a monitor replaces it when it fails. */

import { defineProtocol, kind, logField, readRuns } from '../toolkit.ts';
import { client } from './algorithm/client.ts';
import { keepsEpoch, monitor, monitorStorage } from './algorithm/failover.ts';
import { flaws, listing } from './algorithm/listing.ts';
import { valueAt } from './algorithm/log.ts';
import { messages, steps } from './algorithm/messages.ts';
import { isMonitor, options } from './algorithm/options.ts';
import { server } from './algorithm/server.ts';
import { DURABLE } from './algorithm/state.ts';
import { acknowledgedSurvives, linearizable, onePrimaryAnEpoch, readsInOrder, situations } from './claims/claims.ts';
import { controls } from './controls.ts';
import { scene } from './figures/scene.ts';
import rooms from './primary-backup.rooms?raw';
import { outcome } from './story/outcome.ts';
import { sceneCaption, tell } from './story/tell.ts';
import { tolerance } from './story/tolerance.ts';
import { measures, waitsFor, work } from './story/work.ts';

export const primaryBackup = defineProtocol({
  id: 'primary-backup',
  title: 'Primary and backups',
  source: 'Budhiraja, Marzullo, Schneider, Toueg 1993; failover after Liskov, Cowling 2012, §4.2',
  summary: 'One server takes all writes and copies its log to backups. When it fails, a monitor promotes a backup.',
  scene,
  sceneCaption,
  names: { S: 'Server', M: 'Monitor', C: 'Client' },
  figures: ['history'],
  processes: { usual: 4, min: 2 },
  clients: 1,
  kinds: {
    server: kind({
      machine: server,
      storedValue: ({ log }, key) => valueAt(log, log.length, key),
      timers: ['maxLag'],
      durable: DURABLE,
      epoch: { name: 'epoch', of: ({ epoch }) => epoch },
      facts: [
        { label: 'epoch', of: 'epoch' },
        'primary',
        { field: 'log', of: logField(({ entry }) => entry.value) },
        { field: 'logLength', label: 'log length', of: ({ log }) => log.length, stable: true },
        { field: 'logEpoch', label: 'log from epoch' },
        { field: 'committed', label: 'committed', of: 'commit' },
        { field: 'heldReads', of: ({ held }) => held.length },
        { label: 'holds reads of', of: ({ held }) => held.map((read) => read.client) },
      ],
    }),
    monitor: kind({
      machine: monitor,
      durable: monitorStorage,
      epoch: { name: 'epoch', of: ({ epoch }) => epoch },
      facts: [
        { label: 'epoch', of: 'epoch', stable: keepsEpoch },
        { field: 'primary', label: 'primary', stable: keepsEpoch },
        { field: 'members', label: 'members', set: 'members', stable: true },
        { field: 'answers', label: 'answers from', set: ({ answers }) => answers.map((answer) => answer.server) },
      ],
    }),
    client,
  },
  cast: {
    kindOf: (process) => (isMonitor(process) ? 'monitor' : 'server'),
    named: (count) => ['M1', ...Array.from({ length: count - 1 }, (_, index) => `S${index + 1}`)],
    check: (processes) =>
      processes.filter(isMonitor).length === 1
        ? undefined
        : 'exactly one process is the monitor: its name begins with M, such as M1',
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
  roles: {
    primary: 'leading',
    backup: 'following',
    fenced: 'seeking',
    watching: { title: 'watching the primary', tone: 'neutral' },
    'failing over': 'seeking',
  },
  always: [acknowledgedSurvives, onePrimaryAnEpoch, readsInOrder, linearizable],
  sometimes: situations,
  controls,
  listing,
  flaws,
  rooms,
  runs: readRuns(import.meta.glob('./runs/*.scenario', { query: '?raw', import: 'default', eager: true })),
});
