/** Chord: lookups on a ring in which each node knows only a few others, with Zave's corrections to its maintenance. */

import { defineProtocol, judgedBeforeFaults, kind, readRuns } from '../toolkit.ts';
import { client } from './algorithm/client.ts';
import { checkNames, fingerStart, usualNames } from './algorithm/identifiers.ts';
import { flaws, listing } from './algorithm/listing.ts';
import { messages, steps } from './algorithm/messages.ts';
import { node } from './algorithm/node.ts';
import { checkBits, options, ownOperations, STOICA, ZAVE } from './algorithm/options.ts';
import type { ChordNode, Stored } from './algorithm/state.ts';
import rooms from './chord.rooms?raw';
import { oneRing, rightOwner, ringHeals, situations } from './claims/claims.ts';
import { controls } from './controls.ts';
import { scene } from './figures/scene.ts';
import { outcome } from './story/outcome.ts';
import { tell } from './story/tell.ts';
import { tolerance } from './story/tolerance.ts';
import { measures, waitsFor, work } from './story/work.ts';

export const chord = defineProtocol({
  id: 'chord',
  title: 'Chord',
  source: `${STOICA}; ${ZAVE}`,
  summary: 'Each node knows only a few others on the ring. A lookup finds the owner of a key in O(log n) hops.',
  scene,
  names: { C: 'Client' },
  processes: { usual: 10, min: 2 },
  clients: 1,
  kinds: {
    node: kind({
      machine: node,
      timers: ['stabilize', 'reply', 'ping', 'hop', 'retryJoin'],
      durable: ({ status }): Stored => ({ wasOutside: status === 'outside' }),
      role: ({ status }) => status,
      facts: [
        { field: 'predecessor', label: 'predecessor', of: (one) => (one.status === 'member' ? one.predecessor : null) },
        'successors',
        { field: 'successor', of: ({ successors }) => successors[0] },
        { field: 'fingers', of: fingerTable },
        (state) =>
          fingerTable(state).map((finger, index) => ({
            name: `finger +${1 << index} (key ${fingerStart(state.id, index, state.options.bits)})`,
            value: finger ?? '–',
          })),
      ],
    }),
    client,
  },
  cast: { kindOf: () => 'node', named: usualNames, check: checkNames },
  checkScenario: checkBits,
  messages,
  steps,
  tell,
  outcome,
  work,
  measures,
  waitsFor,
  tolerance,
  prompts: () => [{ name: 'join', title: 'Join the ring', event: { type: 'join' } }],
  options,
  ownOperations,
  roles: { member: 'following', joining: 'seeking', outside: { says: 'is outside the ring', tone: 'neutral' } },
  always: [rightOwner, oneRing],
  atEnd: [judgedBeforeFaults(ringHeals)],
  sometimes: situations,
  controls,
  listing,
  flaws,
  rooms,
  runs: readRuns(import.meta.glob('./runs/*.scenario', { query: '?raw', import: 'default', eager: true })),
});

/** The paper's finger table, whose first row is the successor. */
function fingerTable({ options, successors, fingers }: ChordNode) {
  return options.fingers ? [successors[0], ...fingers].map((finger) => finger ?? null) : [];
}
