/** A look-aside cache with leases, as in Facebook's memcache. */

import { defineProtocol, kind, readRuns } from '../toolkit.ts';
import { cacheServer } from './algorithm/cache-server.ts';
import { cast, names } from './algorithm/cast.ts';
import { client } from './algorithm/client.ts';
import { database, initialRows } from './algorithm/database.ts';
import { flaws, listing } from './algorithm/listing.ts';
import { messages, shown, steps } from './algorithm/messages.ts';
import { options, PAPER } from './algorithm/options.ts';
import rooms from './cache.rooms?raw';
import { cacheConverges, noStaleFill, setRefused, staleAfterWrite, staleHit } from './claims/claims.ts';
import { controls } from './controls.ts';
import { orderChart } from './figures/order-chart.ts';
import { scene } from './figures/scene.ts';
import { outcome } from './story/outcome.ts';
import { tell } from './story/tell.ts';
import { tolerance } from './story/tolerance.ts';
import { measures, waitsFor } from './story/work.ts';

export const cache = defineProtocol({
  id: 'cache',
  title: 'Caches',
  source: `${PAPER}, §2, §3.2.1, §4.1`,
  summary: 'Readers fill a cache from the database, and writers delete from it. Leases keep old values out.',
  scene,
  figures: ['scene', { id: 'order', title: 'Order of messages', scene: orderChart }],
  names,
  processes: { usual: 2, min: 2, max: 2 },
  clients: 2,
  kinds: {
    cache: kind({
      machine: cacheServer,
      storedValue: ({ entries }, key) => {
        const entry = entries.get(key);
        return entry?.kind === 'value' ? entry.value : null;
      },
      timers: ['expiry'],
      facts: [
        {
          field: 'leaseHolders',
          set: ({ entries }) => entries.entries().flatMap(([, one]) => (one.kind === 'lease' ? one.holder : [])),
        },
        ({ entries }) =>
          entries.entries().map(([name, entry]) => {
            if (entry.kind === 'lease') return { name, value: `lease ${entry.token} for ${entry.holder}` };
            return { name, value: entry.kind === 'value' ? shown(entry.value) : '–' };
          }),
      ],
    }),
    database: kind({
      machine: database,
      storedValue: ({ rows }, key) => rows.get(key),
      timers: ['sendDeletes'],
      durable: ['rows', 'commits', 'pendingDeletes', 'lastRequest'],
      initial: initialRows,
      initialHelp: { KEY: 'the value of any key: a text or a number' },
      facts: [
        ({ rows }) => rows.entries().map(([name, value]) => ({ name, value: shown(value), stable: true })),
        { field: 'unconfirmedDeletes', label: 'unconfirmed deletes', of: (db) => db.pendingDeletes.size, stable: true },
      ],
    }),
    client: kind({ machine: client, durable: ['request'] }),
  },
  cast,
  messages,
  steps,
  tell,
  outcome,
  measures,
  waitsFor,
  tolerance,
  options,
  operations: ['read', 'write'],
  roles: { cache: { says: 'is a cache', tone: 'following' }, database: 'neutral' },
  always: [noStaleFill],
  atEnd: [cacheConverges],
  sometimes: [staleHit, setRefused, staleAfterWrite],
  listing,
  flaws,
  controls,
  rooms,
  runs: readRuns(import.meta.glob('./runs/*.scenario', { query: '?raw', import: 'default', eager: true })),
});
