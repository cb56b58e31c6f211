/** Three-phase commit: two-phase commit with one more round, so that the participants can finish on their own. */

import { defineProtocol, kind, ok, own, readRuns } from '../toolkit.ts';
import {
  cast,
  client,
  commitNeedsAll,
  databaseFields,
  latestDecision,
  measures,
  names,
} from '../two-phase-commit/shared.ts';
import { coordinator } from './algorithm/coordinator.ts';
import { flaws, listing } from './algorithm/listing.ts';
import { messages, steps } from './algorithm/messages.ts';
import { BOOK, options } from './algorithm/options.ts';
import { participant } from './algorithm/participant.ts';
import { atomicity, nonBlocking, splitDecision, takesOver, wrongSuspicion } from './claims/claims.ts';
import { controls } from './controls.ts';
import { phasesScene } from './figures/phases-scene.ts';
import { scene } from './figures/scene.ts';
import { outcome } from './story/outcome.ts';
import { tell } from './story/tell.ts';
import { tolerance } from './story/tolerance.ts';
import { waitsFor, work } from './story/work.ts';
import rooms from './three-phase-commit.rooms?raw';

export const threePhaseCommit = defineProtocol({
  id: 'three-phase-commit',
  title: 'Three-phase commit',
  source: `Skeen 1981; ${BOOK}, §7.5`,
  summary:
    'One more round lets the databases decide without the coordinator. That is safe only if a timeout means a crash.',
  scene,
  figures: [{ id: 'phases', title: 'Phases', scene: phasesScene }, 'scene'],
  names,
  processes: { usual: 4, min: 2 },
  clients: 1,
  fieldAliases: { x: 'value' },
  kinds: {
    coordinator: kind({
      machine: coordinator,
      durable: ['txn', 'current', 'answered', 'decided'],
      fields: ({ current, decided }) => ({ decision: current === null ? latestDecision(decided) : null }),
      badge: ({ current }) => (current === null ? 'coordinator' : `txn ${current.txn}`),
      facts: [
        { field: 'txn', of: ({ current }) => current?.txn },
        { label: 'transaction', of: ({ current }) => current && `${current.key}=${current.value}`, stable: true },
        { field: 'votes', label: 'votes yes', set: 'yes' },
        { field: 'acksMissing', label: 'acks missing', set: 'awaited' },
      ],
    }),
    participant: kind({
      machine: participant,
      storedValue: ({ values }, key) => own(values, key),
      durable: ['values', 'prepared', 'decided'],
      fields: databaseFields,
      badge: ({ prepared }) => prepared && `${prepared.key}=${prepared.value}?`,
      facts: [
        {
          field: 'txn',
          label: 'voted yes on',
          of: ({ prepared }) => prepared?.txn,
          unit: (txn) => `transaction ${txn}`,
          stable: true,
        },
        { field: 'coordinator', label: 'coordinator', of: ({ prepared, leader }) => prepared && leader },
        ({ values }) => Object.entries(values).map(([name, value]) => ({ name, value, stable: true })),
      ],
    }),
    client,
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
  operations: ['write'],
  fieldNotes: { decision: 'in its latest transaction' },
  roles: {
    idle: { title: 'waits for work', tone: 'neutral' },
    collecting: { title: 'collects votes', tone: 'leading' },
    precommitting: { title: 'collects acks', tone: 'leading' },
    working: { title: 'free', tone: 'following' },
    'in doubt': 'seeking',
    precommitted: { says: 'has precommitted', tone: 'following' },
    asking: { title: 'takes over', tone: 'leading' },
    recovering: { title: 'recovers', tone: 'seeking' },
  },
  withoutTime: () => ok('Atomicity is not judged in a transaction in which a live process is timed out.'),
  always: [atomicity, commitNeedsAll],
  atEnd: [nonBlocking],
  sometimes: [takesOver, wrongSuspicion, splitDecision],
  listing,
  flaws,
  controls,
  rooms,
  runs: readRuns(import.meta.glob('./runs/*.scenario', { query: '?raw', import: 'default', eager: true })),
});
