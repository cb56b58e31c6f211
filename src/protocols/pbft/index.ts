/** Practical Byzantine Fault Tolerance: a replicated state machine of 3f + 1 replicas, of which f may lie. */

import { stateText } from '../smr/algorithm/state-machine.ts';
import { defineProtocol, kind, readRuns } from '../toolkit.ts';
import { client } from './algorithm/client.ts';
import { behaviours, lie } from './algorithm/lies.ts';
import { flaws, listing } from './algorithm/listing.ts';
import { commandText, entryText, messages, steps } from './algorithm/messages.ts';
import { options } from './algorithm/options.ts';
import { replica } from './algorithm/replica.ts';
import { openSlots, type Replica } from './algorithm/state.ts';
import { agreement, linearizable, situations } from './claims/claims.ts';
import { controls } from './controls.ts';
import { phasesScene } from './figures/phases-scene.ts';
import { scene } from './figures/scene.ts';
import rooms from './pbft.rooms?raw';
import { outcome } from './story/outcome.ts';
import { tell } from './story/tell.ts';
import { tolerance } from './story/tolerance.ts';
import { measures, waitsFor, work } from './story/work.ts';

const certificates = (state: Replica) =>
  openSlots(state).flatMap(({ prepared }) => (prepared === null ? [] : entryText(prepared)));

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
      storedValue: ({ machine }, key) => machine.items.get(key)?.text,
      timers: ['viewTimeout'],
      // A replica that forgot its votes could vote twice, and would count as a liar.
      durable: ({ self: _self, awaited: _awaited, ...stored }) => stored,
      epoch: { name: 'view', of: ({ view }) => view },
      facts: [
        { field: 'executed', label: 'executed up to', stable: true },
        { label: 'state', of: ({ machine }) => stateText(machine), stable: true },
        { field: 'checkpoint', label: 'stable checkpoint', stable: true },
        { field: 'prepared', of: (state) => certificates(state).length },
        { label: 'prepared certificates', of: (one) => certificates(one).join(', ') || null, stable: true },
        { field: 'waiting', of: ({ pending }) => pending.length },
        { label: 'waits for', of: ({ pending }) => pending.map(commandText).join(', ') || null, stable: true },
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
