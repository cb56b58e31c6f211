/** One partition of Apache Kafka: a leader, followers that fetch from it, and a controller that says who is in sync. */

import { defineProtocol, kind, logField, readRuns } from '../toolkit.ts';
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
      timers: ['heartbeat', 'lag'],
      durable: storedOf,
      epoch: { name: 'epoch', of: ({ partition }) => (partition.leader === null ? null : partition.leaderEpoch) },
      facts: [
        { field: 'leader', label: 'leader', of: ({ partition }) => partition.leader },
        { field: 'isr', label: 'in sync', set: ({ partition }) => (partition.leader === null ? [] : partition.isr) },
        { field: 'proposedIsr', label: 'proposed as in sync', set: 'proposed' },
        { field: 'log', of: logField(({ value }) => value) },
        { field: 'logEpochs', of: logField(({ epoch }) => epoch) },
        { field: 'logEndOffset', label: 'log end offset', of: ({ log }) => log.length },
        { field: 'flushed', label: 'flushed up to', stable: true },
        { field: 'highWatermark', label: 'high watermark', stable: true },
      ],
    }),
    controller: kind({
      machine: controller,
      timers: ['session'],
      durable: ['partition', 'elr', 'lastLeader'],
      facts: [
        { field: 'leader', label: 'leader', of: ({ partition }) => partition.leader, stable: true },
        { field: 'leaderEpoch', label: 'leader epoch', of: ({ partition }) => partition.leaderEpoch, stable: true },
        { field: 'isr', label: 'in sync', set: ({ partition }) => partition.isr, stable: true },
        { field: 'eligible', label: 'eligible', set: 'elr' },
        { field: 'fenced', label: 'fenced', set: ({ partition }) => partition.fenced, stable: true },
      ],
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
