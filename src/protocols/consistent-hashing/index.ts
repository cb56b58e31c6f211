/** A key-value store that is partitioned by hash, on a ring or mod n, and whose keys move while clients go on. */

import { processSet } from '../../core/sim/define/card-fields.ts';
import { defineProtocol, kind, readRuns } from '../../core/sim/define.ts';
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
      cardFields: [
        {
          epoch: ({ change }) => change.epoch,
          members: ({ change }) => processSet(change.after),
          keys: ({ entries }) => entries.size,
        },
      ],
      storedValue: ({ entries }, key) => entries.get(key)?.value,
      durable: ['change', 'hashes', 'entries', 'gaveIn', 'takers', 'tookIn'],
      role: ({ takers, hashes }) => (takers.length > 0 ? 'giving' : hashes.length > 0 ? 'serving' : 'spare'),
      describe: (state) => ({
        facts: [
          ...(state.placement.rule === 'ring'
            ? [{ name: 'positions', value: positionsOf(state.placement, state.id).join(' ') }]
            : []),
          { name: 'members', value: state.change.after.join(' '), stable: true },
          { name: 'hashes served', value: percentOf(state.hashes.length), stable: true },
          ...entriesOf(state).map(({ key, value }) => ({ name: `key ${key}`, value, stable: true })),
        ],
      }),
    }),
    controller: kind({
      machine: controller,
      cardFields: [
        {
          epoch: ({ change }) => change.epoch,
          members: ({ change }) => processSet(change.after),
          waitsFor: ({ givers }) => processSet(givers),
          changesQueued: ({ orders }) => orders.length,
        },
      ],
      timers: ['resend'],
      durable: ['change', 'givers', 'orders'],
      role: ({ givers }) => (givers.length > 0 ? 'changing' : 'idle'),
      roles: ['idle', 'changing'],
      describe: ({ change, givers, orders }) => ({
        facts: [
          { name: 'epoch', value: String(change.epoch), stable: true },
          { name: 'members', value: change.after.join(' '), stable: true },
          { name: 'waits for', value: givers.join(' ') || '–', stable: true },
          { name: 'changes queued', value: String(orders.length), stable: true },
        ],
      }),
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
