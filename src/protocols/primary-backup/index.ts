/** Primary-backup replication: one server takes the writes and ships its log, and a monitor replaces it when it fails. */

import { logField, processSet } from '../../core/sim/define/card-fields.ts';
import { defineProtocol, kind, readRuns } from '../../core/sim/define.ts';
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
      cardFields: [
        'primary',
        'logEpoch',
        {
          log: logField(
            ({ log }) => log,
            ({ entry }) => entry.value,
          ),
          logLength: ({ log }) => log.length,
          committed: ({ commit }) => commit,
          heldReads: ({ held }) => held.length,
        },
      ],
      timers: ['maxLag'],
      durable: DURABLE,
      epoch: { name: 'epoch', of: ({ epoch }) => epoch },
      describe: ({ epoch, primary, log, logEpoch, commit, held }) => ({
        facts: [
          { name: 'epoch', value: String(epoch), stable: true },
          { name: 'primary', value: primary ?? '–', stable: true },
          { name: 'log length', value: String(log.length), stable: true },
          { name: 'log from epoch', value: String(logEpoch), stable: true },
          { name: 'committed', value: String(commit), stable: true },
          { name: 'holds reads of', value: held.map((read) => read.client).join(' ') || '–' },
        ],
      }),
    }),
    monitor: kind({
      machine: monitor,
      cardFields: [
        'primary',
        {
          members: ({ members }) => processSet(members),
          answers: ({ answers }) => processSet(answers.map((answer) => answer.server)),
        },
      ],
      durable: monitorStorage,
      epoch: { name: 'epoch', of: ({ epoch }) => epoch },
      describe: (state) => ({
        facts: [
          { name: 'epoch', value: String(state.epoch), stable: keepsEpoch(state) },
          { name: 'primary', value: state.primary ?? '–', stable: keepsEpoch(state) },
          { name: 'members', value: state.members.join(' '), stable: true },
          { name: 'answers from', value: state.answers.map((answer) => answer.server).join(' ') || '–' },
        ],
      }),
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
