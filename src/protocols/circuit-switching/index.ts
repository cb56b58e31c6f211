/** A call and bursts of data share one line: in reserved slots, or through one queue. */

import { defineProtocol, kind, ok, readRuns } from '../toolkit.ts';
import { cast } from './algorithm/cast.ts';
import { receiver, source } from './algorithm/ends.ts';
import { flaws, listing } from './algorithm/listing.ts';
import { messages, steps } from './algorithm/messages.ts';
import { options } from './algorithm/options.ts';
import { lineSwitch } from './algorithm/switch.ts';
import rooms from './circuit-switching.rooms?raw';
import { overflow, reservedShare } from './claims/claims.ts';
import { controls } from './controls.ts';
import { lineChart } from './figures/chart.ts';
import { scene } from './figures/scene.ts';
import { outcome } from './story/outcome.ts';
import { tell } from './story/tell.ts';
import { tolerance } from './story/tolerance.ts';
import { measures, work } from './story/work.ts';

export const circuitSwitching = defineProtocol({
  id: 'circuit-switching',
  title: 'Circuit and packet switching',
  source: 'Kleppmann 2017, chapter 8',
  summary:
    'A call and file transfers share one line. Circuits bound the delay, and packets make better use of the line.',
  names: { P: 'Phone', S: 'Sender', X: 'Switch', R: 'Receiver' },
  processes: { usual: 6, min: 4, max: 8 },
  withoutTime: () => ok('The seed decides how long a sender is idle.'),
  kinds: {
    sender: kind({
      machine: source,
      role: () => 'sender',
      roles: ['sender'],
      timers: ['next'],
      durable: ['sent'],
      facts: [{ field: 'sent' }],
    }),
    switch: kind({
      machine: lineSwitch,
      role: () => 'switch',
      roles: ['switch'],
      timers: ['slot'],
      facts: [{ field: 'queue', of: ({ queue }) => queue.length }],
    }),
    receiver: kind({ machine: receiver, role: () => 'receiver', roles: ['receiver'], facts: [{ field: 'received' }] }),
  },
  cast,
  roles: { sender: 'following', switch: 'leading', receiver: 'neutral' },
  messages,
  steps,
  options,
  listing,
  flaws,
  always: [reservedShare],
  sometimes: [overflow],
  tell,
  outcome,
  tolerance,
  work,
  measures,
  scene,
  figures: [{ id: 'line', title: 'Line and delay', scene: lineChart }, 'scene'],
  controls,
  rooms,
  runs: readRuns(import.meta.glob('./runs/*.scenario', { query: '?raw', import: 'default', eager: true })),
});
