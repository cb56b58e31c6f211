/** Transactions on one database under a chosen isolation level. */

import { processSet } from '../../core/sim/define/card-fields.ts';
import { defineProtocol, kind, readRuns } from '../../core/sim/define.ts';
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
      cardFields: [
        {
          commits: ({ committed }) => committed.length,
          open: ({ open }) => processSet(open.map((one) => one.client)),
          waiting: ({ waiting }) => processSet(waiting.map((one) => one.client)),
        },
      ],
      timers: ['deadlockCheck'],
      // Open transactions are in the log too, so that recovery can roll them back.
      durable: ['versions', 'committed', 'readAt', 'begun', 'open', 'sessions'],
      initial: initialData,
      initialHelp: { KEY: 'the value that the key has at first, as in x=10 y=20' },
      initialOf: (store) => Object.fromEntries(dataOf(store).map(({ key, value }) => [key, value])),
      describe: (store) => ({
        badge: LEVEL_TITLES[store.level],
        facts: [
          { name: 'data', value: dataOf(store).map(itemText).join(' ') || '–', stable: true },
          { name: 'commits', value: String(store.committed.length), stable: true },
          ...store.open.map((txn) => ({
            name: `locks of ${nameOfTransaction(txn)}`,
            value:
              locksOf(store, txn)
                .map(({ mode, key }) => `${mode} ${key}`)
                .join(', ') || '–',
          })),
          ...store.waiting.map(({ client, statement }) => ({
            name: `${client} waits to`,
            value: statementText(statement),
          })),
        ],
      }),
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
