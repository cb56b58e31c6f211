/** Distributed mutual exclusion: four algorithms that let one process at a time into a critical section. */

import { defineProtocol, judgedBeforeFaults, kind, readRuns, wholeNumber } from '../toolkit.ts';
import { flaws, listing } from './algorithm/listing.ts';
import { messages, steps } from './algorithm/messages.ts';
import { node } from './algorithm/node.ts';
import { options, SOURCE } from './algorithm/options.ts';
import { keepsQueue, storage } from './algorithm/state.ts';
import { allGetIn, messageLost, oneInside, tie } from './claims/claims.ts';
import { controls } from './controls.ts';
import { scene } from './figures/scene.ts';
import { turnsChart } from './figures/turns-chart.ts';
import rooms from './mutex.rooms?raw';
import { outcome } from './story/outcome.ts';
import { tell } from './story/tell.ts';
import { tolerance } from './story/tolerance.ts';
import { measures, waitsFor, work } from './story/work.ts';

export const mutex = defineProtocol({
  id: 'mutex',
  title: 'Mutual exclusion',
  source: `Lamport 1978; Ricart, Agrawala 1981; ${SOURCE}`,
  summary: 'One process at a time may enter the critical section. Four algorithms decide whose turn it is.',
  scene,
  figures: [{ id: 'turns', title: 'Turns over time', scene: turnsChart }],
  names: { S: 'Node' },
  processes: { usual: 3, min: 2 },
  kinds: {
    node: kind({
      machine: node,
      durable: storage,
      initial: { clock: wholeNumber() },
      facts: [
        { field: 'hasToken' },
        { label: 'Lamport clock', of: 'clock', stable: true, when: ({ options }) => options.algorithm === 'lamport' },
        {
          label: 'highest timestamp',
          of: 'clock',
          stable: true,
          when: ({ options }) => options.algorithm !== 'lamport',
        },
        { field: 'request', label: 'own request', of: 'timestamp', unit: (time) => `t=${time}` },
        { field: 'replies', label: 'replies from', set: 'replies' },
        { field: 'queue', of: ({ queue }) => queue.map(({ process }) => process) },
        {
          label: 'queue',
          of: ({ queue }) => queue.map((one) => `${one.process} t=${one.timestamp}`).join(', ') || null,
          stable: keepsQueue,
        },
        { field: 'heldBack', label: 'messages held back', of: ({ early }) => early.length, stable: true },
        { label: 'further entries wanted', of: 'wishes' },
      ],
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
  prompts: () => [{ name: 'ask', title: 'Ask to enter', event: { type: 'ask' } }],
  roles: { idle: 'neutral', waiting: 'seeking', inside: { says: 'is in the critical section', tone: 'leading' } },
  always: [oneInside],
  atEnd: [judgedBeforeFaults(allGetIn)],
  sometimes: [tie, messageLost],
  controls,
  listing,
  flaws,
  rooms,
  runs: readRuns(import.meta.glob('./runs/*.scenario', { query: '?raw', import: 'default', eager: true })),
});
