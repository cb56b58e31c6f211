/** Practical Byzantine Fault Tolerance: a replicated state machine of 3f + 1 replicas, of which f may lie. */

import { defineProtocol, kind, readRuns } from '../../core/sim/define.ts';
import { stateText } from '../smr/algorithm/state-machine.ts';
import { client } from './algorithm/client.ts';
import { behaviours, lie } from './algorithm/lies.ts';
import { flaws, listing } from './algorithm/listing.ts';
import { commandText, entryText, messages, steps } from './algorithm/messages.ts';
import { options } from './algorithm/options.ts';
import { replica } from './algorithm/replica.ts';
import { openSlots } from './algorithm/state.ts';
import { agreement, linearizable, situations } from './claims/claims.ts';
import { controls } from './controls.ts';
import { phasesScene } from './figures/phases-scene.ts';
import { scene } from './figures/scene.ts';
import rooms from './pbft.rooms?raw';
import { outcome } from './story/outcome.ts';
import { tell } from './story/tell.ts';
import { tolerance } from './story/tolerance.ts';
import { measures, waitsFor, work } from './story/work.ts';

export const pbft = defineProtocol({
  id: 'pbft',
  title: 'PBFT',
  source: 'Castro, Liskov: Practical Byzantine Fault Tolerance, 1999',
  summary: 'Four replicas execute requests in one order, even if one of them lies. They vote twice on each request.',
  scene,
  names: { S: 'Replica', C: 'Client' },
  figures: [{ id: 'phases', title: 'Phases', scene: phasesScene }, 'scene', 'history'],
  processes: { usual: 4, min: 2, max: 7 },
  clients: 1,
  kinds: {
    replica: kind({
      machine: replica,
      cardFields: [
        'executed',
        'checkpoint',
        {
          prepared: (state) => openSlots(state).filter(({ prepared }) => prepared !== null).length,
          waiting: ({ pending }) => pending.length,
        },
      ],
      storedValue: ({ machine }, key) => machine.items.get(key)?.text,
      timers: ['viewTimeout'],
      // A replica that forgot its votes could vote twice, and would count as a liar.
      durable: ({ self: _self, awaited: _awaited, ...stored }) => stored,
      epoch: { name: 'view', of: ({ view }) => view },
      describe: (state) => {
        const certificates = openSlots(state).flatMap(({ prepared }) => (prepared === null ? [] : entryText(prepared)));
        return {
          facts: [
            { name: 'executed up to', value: String(state.executed) },
            { name: 'state', value: stateText(state.machine) },
            { name: 'stable checkpoint', value: String(state.checkpoint) },
            { name: 'prepared certificates', value: certificates.join(', ') || '–' },
            { name: 'waits for', value: state.pending.map(commandText).join(', ') || '–' },
          ].map((fact) => ({ ...fact, stable: true })),
        };
      },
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
  operations: ['read', 'write', 'append'],
  roles: {
    backup: 'following',
    changing: { title: 'changing view', says: 'is waiting for the new primary', tone: 'seeking' },
    primary: 'leading',
  },
  behaviours,
  lie,
  always: [agreement, linearizable],
  sometimes: situations,
  controls,
  listing,
  flaws,
  rooms,
  runs: readRuns(import.meta.glob('./runs/*.scenario', { query: '?raw', import: 'default', eager: true })),
});
