/** A key-value store that is partitioned by hash, on a ring or mod n, and whose keys move while clients go on. */

import { defineProtocol, kind, readRuns } from '../toolkit.ts';
import { client } from './algorithm/client.ts';
import { controller, prompts } from './algorithm/controller.ts';
import { flaws, listing } from './algorithm/listing.ts';
import { messages, steps } from './algorithm/messages.ts';
import { isController, options } from './algorithm/options.ts';
import { percentOf, positionsOf } from './algorithm/placement.ts';
import { entriesOf, server } from './algorithm/server.ts';
import { nothingLost, oneOwner, situations } from './claims/claims.ts';
import rooms from './consistent-hashing.rooms?raw';
import { controls } from './controls.ts';
import { scene } from './figures/scene.ts';
import { outcome } from './story/outcome.ts';
import { tell } from './story/tell.ts';
import { tolerance } from './story/tolerance.ts';
import { measures, waitsFor, work } from './story/work.ts';

export const consistentHashing = defineProtocol({
  id: 'consistent-hashing',
  title: 'Consistent hashing',
  source: 'Karger et al. 1997; DeCandia et al. 2007, §4.2',
  summary: 'Keys and servers are hashed onto one ring. A key belongs to the next server clockwise.',
  scene,
  names: { M: 'Controller', S: 'Server', C: 'Client' },
  processes: { usual: 5, min: 2 },
  clients: 1,
  kinds: {
    server: kind({
      machine: server,
      storedValue: ({ entries }, key) => entries.get(key)?.value,
      durable: ['change', 'hashes', 'entries', 'gaveIn', 'takers', 'tookIn'],
      role: ({ takers, hashes }) => (takers.length > 0 ? 'giving' : hashes.length > 0 ? 'serving' : 'spare'),
      facts: [
        { field: 'epoch', of: ({ change }) => change.epoch },
        ({ placement, id }) =>
          placement.rule === 'ring' ? [{ name: 'positions', value: positionsOf(placement, id).join(' ') }] : [],
        { field: 'members', label: 'members', set: ({ change }) => change.after, stable: true },
        { label: 'hashes served', of: ({ hashes }) => percentOf(hashes.length), stable: true },
        { field: 'keys', of: ({ entries }) => entries.size },
        (state) => entriesOf(state).map(({ key, value }) => ({ name: `key ${key}`, value, stable: true })),
      ],
    }),
    controller: kind({
      machine: controller,
      timers: ['resend'],
      durable: ['change', 'givers', 'orders'],
      role: ({ givers }) => (givers.length > 0 ? 'changing' : 'idle'),
      roles: ['idle', 'changing'],
      facts: [
        { field: 'epoch', label: 'epoch', of: ({ change }) => change.epoch, stable: true },
        { field: 'members', label: 'members', set: ({ change }) => change.after, stable: true },
        { field: 'waitsFor', label: 'waits for', set: 'givers' },
        { field: 'changesQueued', label: 'changes queued', of: ({ orders }) => orders.length, stable: true },
      ],
    }),
    client,
  },
  cast: {
    kindOf: (process) => (isController(process) ? 'controller' : 'server'),
    named: (count) => ['M1', ...Array.from({ length: count - 1 }, (_, index) => `S${index + 1}`)],
    check: (processes) =>
      processes.filter(isController).length === 1
        ? undefined
        : 'exactly one name must begin with M, that of the controller, as in M1,S1,S2',
  },
  messages,
  steps,
  tell,
  outcome,
  work,
  measures,
  waitsFor,
  tolerance,
  prompts,
  options,
  operations: ['read', 'write'],
  roles: {
    serving: 'following',
    giving: { title: 'hands keys over', tone: 'seeking' },
    spare: { says: 'is a spare', tone: 'neutral' },
    idle: { tone: 'neutral' },
    changing: { title: 'changes members', tone: 'leading' },
  },
  always: [oneOwner, nothingLost],
  sometimes: situations,
  controls,
  listing,
  flaws,
  rooms,
  runs: readRuns(import.meta.glob('./runs/*.scenario', { query: '?raw', import: 'default', eager: true })),
});
