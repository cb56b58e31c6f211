/** Multi-Paxos: one instance of Paxos for each slot of a log, and a stable leader that runs phase 1 once for all. */

import { ballotText } from '../consensus/algorithm/ballot.ts';
import { stateText } from '../smr/algorithm/state-machine.ts';
import { defineProtocol, kind, nextServer, type ProcessId, present, readRuns, retryingClient } from '../toolkit.ts';
import { flaws, listing } from './algorithm/listing.ts';
import { messages, send, steps } from './algorithm/messages.ts';
import { options } from './algorithm/options.ts';
import { server } from './algorithm/server.ts';
import { DURABLE } from './algorithm/state.ts';
import { holesFilled, linearizable, oneValueASlot, situations } from './claims/claims.ts';
import { controls } from './controls.ts';
import { scene, sceneCaption } from './figures/scene.ts';
import rooms from './multi-paxos.rooms?raw';
import { outcome } from './story/outcome.ts';
import { tell } from './story/tell.ts';
import { tolerance } from './story/tolerance.ts';
import { measures, waitsFor, work } from './story/work.ts';

/** Its memory is the server to ask first: the one that answered last, or after a timeout the next one. */
const client = retryingClient<ProcessId, typeof messages>({
  memory: ({ id, processes, clients }) => present(processes[clients.indexOf(id) % processes.length], 'server'),
  via: { among: 'all', remember: (server) => server },
  ask: ({ id, memory, redirectedTo, request }, { op, key, value = null }) => [
    send(redirectedTo ?? memory, 'Request', { op, key, value, client: id, request }),
  ],
  retry: ({ servers, memory }) => nextServer(servers, memory),
  replies: {
    Reply: { result: ({ result }) => result, learn: (_client, _reply, from) => from },
    Redirect: {
      isAnswer: () => false,
      redirects: ({ request, leader }, state) => request === state.request && (leader ?? false),
    },
  },
});

export const multiPaxos = defineProtocol({
  id: 'multi-paxos',
  title: 'Multi-Paxos',
  source: 'Lamport: Paxos Made Simple, 2001, §3; van Renesse, Altinbuken: Paxos Made Moderately Complex, 2015',
  summary: 'One instance of Paxos for each slot of a log. A stable leader needs one round trip for each command.',
  scene,
  names: { S: 'Server', C: 'Client' },
  figures: ['history'],
  processes: { usual: 3, min: 2 },
  clients: 1,
  kinds: {
    server: kind({
      machine: server,
      storedValue: ({ machine }, key) => machine.items.get(key)?.text,
      durable: DURABLE,
      epoch: { name: 'ballot', of: ({ promised }) => promised },
      facts: [
        { field: 'promised' },
        { label: 'promised', of: ({ promised }) => promised && ballotText(promised), stable: true },
        { field: 'applied', label: 'slots applied' },
        { label: 'state', of: ({ machine }) => stateText(machine), stable: true },
        { field: 'promises', of: ({ promises }) => promises.length },
        { label: 'promises from', of: ({ promises }) => promises.map(({ from }) => from) },
        { field: 'nextSlot', label: 'next free slot', of: ({ next }) => (next === 0 ? null : next) },
      ],
    }),
    client,
  },
  messages,
  steps,
  tell,
  outcome,
  measures,
  waitsFor,
  tolerance,
  work,
  sceneCaption,
  options,
  operations: ['read', 'write', 'append'],
  roles: { follower: 'following', candidate: 'seeking', leader: 'leading' },
  always: [oneValueASlot, linearizable, holesFilled],
  sometimes: situations,
  controls,
  listing,
  flaws,
  rooms,
  runs: readRuns(import.meta.glob('./runs/*.scenario', { query: '?raw', import: 'default', eager: true })),
});
