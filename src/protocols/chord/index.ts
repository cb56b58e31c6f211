/** Chord: lookups on a ring in which each node knows only a few others, with Zave's corrections to its maintenance. */

import { defineProtocol, kind, readRuns } from '../../core/sim/define.ts';
import { client } from './client.ts';
import { checkNames, fingerStart, usualNames } from './identifiers.ts';
import { messages, steps } from './messages.ts';
import { oneRing, rightOwner, ringHeals, situations } from './monitors.ts';
import { node } from './node.ts';
import { checkBits, flaws, options, ownOperations, STOICA, ZAVE } from './options.ts';
import { measures, outcome, work } from './outcome.ts';
import { scene } from './scene.ts';
import type { Stored } from './state.ts';
import { tell } from './tell.ts';
import { waitsFor } from './waits.ts';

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
      describe: ({ id, status, predecessor, successors, fingers, options }) => ({
        facts: [
          { name: 'predecessor', value: status === 'member' ? predecessor : '–' },
          { name: 'successors', value: successors.join(' ') || '–' },
          // The paper's finger table, whose first row is the successor.
          ...(options.fingers ? [successors[0], ...fingers] : []).map((finger, index) => ({
            name: `finger +${1 << index} (key ${fingerStart(id, index, options.bits)})`,
            value: finger ?? '–',
          })),
        ],
      }),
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
  prompts: () => [{ name: 'join', title: 'Join the ring', event: { type: 'join' } }],
  options,
  ownOperations,
  roles: { member: 'following', joining: 'seeking', outside: { says: 'is outside the ring', tone: 'neutral' } },
  always: [rightOwner, oneRing],
  atEnd: [ringHeals],
  sometimes: situations,
  flaws,
  runs: readRuns(import.meta.glob('./runs/*.scenario', { query: '?raw', import: 'default', eager: true })),
});
