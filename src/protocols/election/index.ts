/** Leader election by rank: the Bully algorithm and the ring of Chang and Roberts. */

import { defineProtocol, fail, judgedBeforeFaults, kind, readRuns } from '../toolkit.ts';
import { flaws, listing } from './algorithm/listing.ts';
import { messages, steps } from './algorithm/messages.ts';
import { node } from './algorithm/node.ts';
import { options, SOURCE } from './algorithm/options.ts';
import { highestLeads, oneLeader, twoLeaders } from './claims/claims.ts';
import { controls } from './controls.ts';
import rooms from './election.rooms?raw';
import { phasesScene } from './figures/phases-scene.ts';
import { scene } from './figures/scene.ts';
import { outcome } from './story/outcome.ts';
import { tell } from './story/tell.ts';
import { tolerance } from './story/tolerance.ts';
import { measures, waitsFor, work } from './story/work.ts';

export const election = defineProtocol({
  id: 'election',
  title: 'Bully and ring elections',
  source: `Garcia-Molina 1982; Chang, Roberts 1979; ${SOURCE}`,
  summary: 'When the leader crashes, the living process with the highest number takes over. Silence counts as a crash.',
  scene,
  figures: ['scene', { id: 'phases', title: 'Phases', scene: phasesScene }],
  names: { S: 'Node' },
  processes: { usual: 4, min: 2 },
  kinds: {
    node: kind({
      machine: node,
      timers: ['ack'],
      durable: ['sent'],
      role: (_, phase) => (phase === 'checking' ? 'follower' : phase),
      facts: [
        'leader',
        { field: 'passedOn', label: 'passed on', of: 'passed', when: ({ options }) => options.algorithm === 'ring' },
        { field: 'okFrom', label: 'OK from', set: 'answers', when: ({ options }) => options.algorithm !== 'ring' },
        { field: 'sent', label: 'election messages sent' },
      ],
    }),
  },
  messages,
  steps,
  tell,
  outcome,
  measures,
  waitsFor,
  tolerance,
  work,
  options,
  prompts: () => [{ name: 'elect', title: 'Start an election', event: { type: 'elect' } }],
  withoutTime: () =>
    fail('These elections are safe only if no timeout comes before an answer, and here time is left aside'),
  roles: {
    follower: 'following',
    candidate: 'seeking',
    waiting: 'neutral',
    participant: 'seeking',
    leader: 'leading',
  },
  always: [oneLeader],
  atEnd: [judgedBeforeFaults(highestLeads)],
  sometimes: [twoLeaders],
  controls,
  listing,
  flaws,
  rooms,
  runs: readRuns(import.meta.glob('./runs/*.scenario', { query: '?raw', import: 'default', eager: true })),
});
