/** Conflict-free replicated data types: a counter, registers, a set and a text, replicated by state or by operations. */

import { defineProtocol, judgedBeforeFaults, kind, readRuns, retryingClient } from '../toolkit.ts';
import { flaws, listing } from './algorithm/listing.ts';
import { messages, send, steps } from './algorithm/messages.ts';
import { options, ownOperations, SHAPIRO } from './algorithm/options.ts';
import { replica } from './algorithm/replica.ts';
import { counterValue } from './algorithm/types/counter.ts';
import { LETTERS, tagText } from './algorithm/types/ids.ts';
import { elementsOf } from './algorithm/types/or-set.ts';
import { textValue } from './algorithm/types/text.ts';
import { valuesOf } from './algorithm/words.ts';
import {
  causalOrder,
  countedOnce,
  heldBack,
  removedStaysRemoved,
  replicasConverge,
  sameUpdatesSameState,
} from './claims/claims.ts';
import { keptUpdates } from './claims/kept-updates.ts';
import { controls } from './controls.ts';
import rooms from './crdt.rooms?raw';
import { scene, sceneCaption } from './figures/scene.ts';
import { outcome } from './story/outcome.ts';
import { tell } from './story/tell.ts';
import { tolerance } from './story/tolerance.ts';
import { measures, waitsFor, work } from './story/work.ts';

const REPLICA_NAMES = LETTERS.map((letter, index) => [`S${index + 1}`, `Replica ${letter.toUpperCase()}`]);

export const crdt = defineProtocol({
  id: 'crdt',
  title: 'CRDTs',
  source: `${SHAPIRO}; Bieniusa et al. 2012; Roh et al. 2011`,
  summary:
    'Every replica accepts updates at once. Replicas that have the same updates have the same state, in whatever order they came.',
  scene,
  sceneCaption,
  names: { ...Object.fromEntries(REPLICA_NAMES), C: 'Client', C1: 'Alice', C2: 'Bob', C3: 'Carol' },
  processes: { usual: 2, min: 2 },
  clients: 2,
  splitsTexts: true,
  kinds: {
    replica: kind({
      machine: replica,
      storedValue: ({ data }, key) => data.registers.find((register) => register.key === key)?.value,
      makesWords: true,
      timers: ['sync'],
      durable: ['data', 'queue', 'early', 'log', 'answered'],
      facts: [
        { field: 'counter', of: ({ data }) => counterValue(data.counter) },
        { field: 'set', of: ({ data }) => elementsOf(data.set) },
        { field: 'text', of: ({ data }) => textValue(data.text) || null },
        ({ data }) => valuesOf(data).map((fact) => ({ ...fact, stable: true })),
        {
          label: 'seen',
          of: ({ data }) => Object.entries(data.seen).map(([origin, number]) => tagText({ origin, number })),
          none: '',
          stable: true,
        },
        { field: 'outOfOrder', of: ({ queue, early }) => queue.length + early.length },
        { label: 'out of order', of: ({ queue, early }) => [...queue, ...early].map(tagText), stable: true },
      ],
    }),
    // A client stays with its own replica. Another one might lack its updates, or count a retry again.
    client: retryingClient<undefined, typeof messages>({
      memory: () => undefined,
      via: { among: 'all' },
      ask: ({ own, request }, { via = own, ...operation }) => [send(via, 'Request', { request, operation })],
      replies: { Reply: { result: ({ value = null }) => value, failed: ({ ok }) => !ok } },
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
  controls,
  operations: ['read', 'write'],
  ownOperations,
  roles: { replica: 'following' },
  always: [sameUpdatesSameState, countedOnce, removedStaysRemoved, causalOrder, ...keptUpdates],
  atEnd: [judgedBeforeFaults(replicasConverge)],
  sometimes: [heldBack],
  listing,
  flaws,
  rooms,
  runs: readRuns(import.meta.glob('./runs/*.scenario', { query: '?raw', import: 'default', eager: true })),
});
