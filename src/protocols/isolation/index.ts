/** Transactions on one database under a chosen isolation level. */

import { defineProtocol, kind, readRuns } from '../toolkit.ts';
import { client } from './algorithm/client.ts';
import { flaws, listing } from './algorithm/listing.ts';
import { locksOf } from './algorithm/locks.ts';
import { itemText, messages, statementText, steps } from './algorithm/messages.ts';
import { ADYA, BERENSON, LEVEL_TITLES, options, ownOperations } from './algorithm/options.ts';
import { dataOf, nameOfTransaction } from './algorithm/state.ts';
import { database, initialData } from './algorithm/store.ts';
import { deadlocksEnd, noDirtyReads, noLostUpdateOrReadSkew, serializable, situations } from './claims/claims.ts';
import { controls } from './controls.ts';
import { scene, sceneCaption } from './figures/scene.ts';
import rooms from './isolation.rooms?raw';
import { outcome } from './story/outcome.ts';
import { tell } from './story/tell.ts';
import { tolerance } from './story/tolerance.ts';
import { measures, waitsFor, work } from './story/work.ts';

export const isolation = defineProtocol({
  id: 'isolation',
  title: 'Isolation levels',
  source: `${BERENSON}; ${ADYA}; Cahill, Röhm, Fekete 2008`,
  summary:
    'Clients run transactions on one database at the same time. The isolation level decides what each sees, who waits, and who is aborted.',
  scene,
  sceneCaption,
  figures: [
    'scene',
    { id: 'cycle', title: 'Cycle' },
    {
      id: 'levels',
      title: 'Levels',
      caption: () =>
        'The same transactions run under each isolation level. The weak levels allow anomalies. The last three use waits or aborts against them.',
    },
  ],
  names: { S: 'Database', C: 'Client', C1: 'Alice', C2: 'Bob', C3: 'Carol' },
  processes: { usual: 1, max: 1 },
  clients: 2,
  splitsTexts: true,
  kinds: {
    database: kind({
      machine: database,
      timers: ['deadlockCheck'],
      // Open transactions are in the log too, so that recovery can roll them back.
      durable: ['versions', 'committed', 'readAt', 'begun', 'open', 'sessions'],
      initial: initialData,
      initialHelp: { KEY: 'the value that the key has at first, as in x=10 y=20' },
      initialOf: (store) => Object.fromEntries(dataOf(store).map(({ key, value }) => [key, value])),
      badge: ({ level }) => LEVEL_TITLES[level],
      facts: [
        { label: 'data', of: (store) => dataOf(store).map(itemText), stable: true },
        { field: 'commits', label: 'commits', of: ({ committed }) => committed.length, stable: true },
        { field: 'open', set: ({ open }) => open.map((one) => one.client) },
        (store) =>
          store.open.map((txn) => {
            const locks = locksOf(store, txn).map(({ mode, key }) => `${mode} ${key}`);
            return { name: `locks of ${nameOfTransaction(txn)}`, value: locks.join(', ') || '–' };
          }),
        { field: 'waiting', set: ({ waiting }) => waiting.map((one) => one.client) },
        ({ waiting }) =>
          waiting.map((one) => ({ name: `${one.client} waits to`, value: statementText(one.statement) })),
      ],
    }),
    client,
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
  operations: ['read', 'write'],
  ownOperations,
  roles: { database: 'following' },
  always: [serializable, noLostUpdateOrReadSkew, noDirtyReads],
  atEnd: [deadlocksEnd],
  sometimes: situations,
  listing,
  flaws,
  controls,
  rooms,
  runs: readRuns(import.meta.glob('./runs/*.scenario', { query: '?raw', import: 'default', eager: true })),
});
