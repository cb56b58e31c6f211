/** Two answers to a failed node: restart the whole job from a checkpoint, or carry on with the other nodes. */

import { defineProtocol, kind, readRuns } from '../toolkit.ts';
import { coordinator } from './algorithm/coordinator.ts';
import { flaws, listing } from './algorithm/listing.ts';
import { messages, steps } from './algorithm/messages.ts';
import { node } from './algorithm/node.ts';
import { COORDINATOR, cast, options, SOURCE } from './algorithm/options.ts';
import rooms from './checkpoint-restart.rooms?raw';
import { noStepSkipped, workLost } from './claims/claims.ts';
import { controls } from './controls.ts';
import { scene } from './figures/scene.ts';
import { outcome } from './story/outcome.ts';
import { tell } from './story/tell.ts';
import { tolerance } from './story/tolerance.ts';
import { measures, waitsFor, work } from './story/work.ts';

export const checkpointRestart = defineProtocol({
  id: 'checkpoint-restart',
  title: 'Checkpoint and restart',
  source: SOURCE,
  summary:
    'When one node fails, a supercomputer restarts the whole job from a checkpoint. A cloud system carries on with the other nodes.',
  scene,
  names: { [COORDINATOR]: 'Coordinator', S: 'Node' },
  processes: { usual: 4, min: 3, max: 7 },
  kinds: {
    node: kind({
      machine: node,
      timers: ['work'],
      role: ({ current }) => (current === null ? 'idle' : 'busy'),
      facts: [{ field: 'lacksState' }],
    }),
    coordinator: kind({
      machine: coordinator,
      timers: ['timeout'],
      durable: ['tasks', 'checkpoint'],
      facts: [{ field: 'tasks' }, { field: 'checkpoint' }],
    }),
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
  roles: { idle: 'neutral', busy: 'following', coordinating: 'neutral' },
  always: [noStepSkipped],
  sometimes: [workLost],
  controls,
  listing,
  flaws,
  rooms,
  runs: readRuns(import.meta.glob('./runs/*.scenario', { query: '?raw', import: 'default', eager: true })),
});
