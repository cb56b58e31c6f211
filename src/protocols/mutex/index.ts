/** Distributed mutual exclusion: four algorithms that let one process at a time into a critical section. */

import { judgedBeforeFaults } from '../../core/check/before-faults.ts';
import { processSet } from '../../core/sim/define/card-fields.ts';
import { defineProtocol, kind, readRuns, wholeNumber } from '../../core/sim/define.ts';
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
      cardFields: [
        'hasToken',
        {
          request: ({ timestamp }) => timestamp,
          replies: ({ replies }) => processSet(replies),
          queue: ({ queue }) => queue.map(({ process }) => process),
          heldBack: ({ early }) => early.length,
        },
      ],
      durable: storage,
      initial: { clock: wholeNumber() },
      describe: ({ clock, timestamp, replies, queue, early, wishes, rules, options }) => ({
        facts: [
          {
            name: options.algorithm === 'lamport' ? 'Lamport clock' : 'highest timestamp',
            value: String(clock),
            stable: true,
          },
          { name: 'own request', value: timestamp === null ? '–' : `t=${timestamp}` },
          { name: 'replies from', value: replies.join(' ') || '–' },
          {
            name: 'queue',
            value: queue.map((one) => `${one.process} t=${one.timestamp}`).join(', ') || '–',
            stable: keepsQueue({ rules }),
          },
          { name: 'messages held back', value: String(early.length), stable: true },
          { name: 'further entries wanted', value: String(wishes) },
        ],
      }),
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
