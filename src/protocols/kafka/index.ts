/** One partition of Apache Kafka: a leader, followers that fetch from it, and a controller that says who is in sync. */

import { logField, processSet } from '../../core/sim/define/card-fields.ts';
import { defineProtocol, kind, readRuns } from '../../core/sim/define.ts';
import { broker } from './algorithm/broker.ts';
import { client } from './algorithm/client.ts';
import { controller } from './algorithm/controller.ts';
import { flaws, listing } from './algorithm/listing.ts';
import { messages, steps } from './algorithm/messages.ts';
import { isController, options } from './algorithm/options.ts';
import { storedOf } from './algorithm/replica.ts';
import {
  acknowledgedLost,
  acknowledgedSurvives,
  consumedSurvives,
  duplicateRecord,
  logsAgree,
  recordDropped,
  uncleanElection,
} from './claims/claims.ts';
import { controls } from './controls.ts';
import { scene } from './figures/scene.ts';
import rooms from './kafka.rooms?raw';
import { outcome } from './story/outcome.ts';
import { sceneCaption, tell } from './story/tell.ts';
import { tolerance } from './story/tolerance.ts';
import { measures, waitsFor, work } from './story/work.ts';

export const kafka = defineProtocol({
  id: 'kafka',
  title: 'Kafka replication',
  source: 'Kafka documentation, Replication; KIP-101; KIP-279; KIP-966',
  summary: 'Followers fetch a leader’s log. A record is committed once every in-sync replica (ISR) has it.',
  scene,
  names: { K: 'Controller', B: 'Broker', C: 'Client', C1: 'Producer', C2: 'Consumer' },
  processes: { usual: 4, min: 2 },
  clients: 2,
  clientOperations: { C1: 'write', C2: 'read' },
  kinds: {
    broker: kind({
      machine: broker,
      cardFields: [
        'highWatermark',
        'flushed',
        {
          leader: ({ partition }) => partition.leader,
          isr: ({ partition }) => (partition.leader === null ? [] : processSet(partition.isr)),
          proposedIsr: ({ proposed }) => proposed && processSet(proposed),
          log: logField(
            ({ log }) => log,
            ({ value }) => value,
          ),
          logEpochs: logField(
            ({ log }) => log,
            ({ epoch }) => epoch,
          ),
          logEndOffset: ({ log }) => log.length,
        },
      ],
      timers: ['heartbeat', 'lag'],
      durable: storedOf,
      epoch: { name: 'epoch', of: ({ partition }) => (partition.leader === null ? null : partition.leaderEpoch) },
      describe: ({ partition, log, flushed, highWatermark, proposed }) => ({
        facts: [
          { name: 'leader', value: partition.leader ?? '–' },
          { name: 'in sync', value: partition.leader === null ? '–' : partition.isr.join(' ') },
          { name: 'proposed as in sync', value: proposed?.join(' ') ?? '–' },
          { name: 'log end offset', value: String(log.length) },
          { name: 'flushed up to', value: String(flushed), stable: true },
          { name: 'high watermark', value: String(highWatermark), stable: true },
        ],
      }),
    }),
    controller: kind({
      machine: controller,
      cardFields: [
        {
          leader: ({ partition }) => partition.leader,
          leaderEpoch: ({ partition }) => partition.leaderEpoch,
          isr: ({ partition }) => processSet(partition.isr),
          eligible: ({ elr }) => processSet(elr),
          fenced: ({ partition }) => processSet(partition.fenced),
        },
      ],
      timers: ['session'],
      durable: ['partition', 'elr', 'lastLeader'],
      describe: ({ partition, elr }) => ({
        facts: [
          { name: 'leader', value: partition.leader ?? '–', stable: true },
          { name: 'leader epoch', value: String(partition.leaderEpoch), stable: true },
          { name: 'in sync', value: partition.isr.join(' ') || '–', stable: true },
          { name: 'eligible', value: elr.join(' ') || '–', stable: true },
          { name: 'fenced', value: partition.fenced.join(' ') || '–', stable: true },
        ],
      }),
    }),
    client,
  },
  cast: {
    kindOf: (process) => (isController(process) ? 'controller' : 'broker'),
    named: (count) => [...Array.from({ length: count - 1 }, (_, index) => `B${index + 1}`), 'K1'],
    check: (processes) =>
      processes.filter(isController).length === 1
        ? undefined
        : 'one process is the controller: one named with a K, such as K1',
  },
  messages,
  steps,
  tell,
  outcome,
  work,
  measures,
  waitsFor,
  tolerance,
  toleratesWipe: (process) => !isController(process),
  sceneCaption,
  options,
  operations: ['write', 'read'],
  roles: {
    leader: 'leading',
    follower: 'following',
    waiting: { title: 'has no leader', tone: 'seeking' },
    controller: 'neutral',
  },
  always: [acknowledgedSurvives, logsAgree, consumedSurvives],
  sometimes: [acknowledgedLost, uncleanElection, duplicateRecord, recordDropped],
  controls,
  listing,
  flaws,
  rooms,
  runs: readRuns(import.meta.glob('./runs/*.scenario', { query: '?raw', import: 'default', eager: true })),
});
