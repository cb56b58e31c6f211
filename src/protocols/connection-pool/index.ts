/** A client's sockets: short connections leave them in TIME-WAIT, and a pool reuses them. */

import { defineProtocol, kind, readRuns } from '../toolkit.ts';
import { client, portsIn } from './algorithm/client.ts';
import { flaws, listing } from './algorithm/listing.ts';
import { CLIENT, messages, SERVER, steps } from './algorithm/messages.ts';
import { options } from './algorithm/options.ts';
import { server } from './algorithm/server.ts';
import { exhausted, ownResponse } from './claims/claims.ts';
import rooms from './connection-pool.rooms?raw';
import { controls } from './controls.ts';
import { socketsChart } from './figures/chart.ts';
import { scene } from './figures/scene.ts';
import { outcome } from './story/outcome.ts';
import { tell } from './story/tell.ts';
import { tolerance } from './story/tolerance.ts';
import { measures, waitsFor, work } from './story/work.ts';

export const connectionPool = defineProtocol({
  id: 'connection-pool',
  title: 'Connection pools',
  source: 'RFC 9293 §3.6.1; Vitillo 2022, §2.2',
  summary:
    'Each closed connection holds its socket in TIME-WAIT, until no socket is left. A pool reuses open connections.',
  names: { S1: 'Client', S2: 'Server' },
  processes: { usual: 2, min: 2, max: 2 },
  kinds: {
    caller: kind({
      machine: client,
      role: () => 'client',
      roles: ['client'],
      timers: ['due', 'timeout', 'timeWait'],
      durable: ['request'],
      facts: [
        { field: 'free', of: (state) => portsIn(state, 'free').length },
        { field: 'idle', of: (state) => portsIn(state, 'idle').length },
        { field: 'timeWait', of: (state) => portsIn(state, 'time-wait').length },
      ],
    }),
    server: kind({ machine: server, role: () => 'server', roles: ['server'], facts: [{ field: 'segments' }] }),
  },
  cast: {
    kindOf: (process) => (process === SERVER ? 'server' : 'caller'),
    check: (processes) =>
      processes.includes(CLIENT) && processes.includes(SERVER) ? undefined : 'the client is S1, and the server is S2',
  },
  roles: { client: 'following', server: 'neutral' },
  messages,
  steps,
  options,
  listing,
  flaws,
  always: [ownResponse],
  sometimes: [exhausted],
  tell,
  outcome,
  tolerance,
  work,
  measures,
  waitsFor,
  scene,
  figures: [{ id: 'sockets', title: 'Sockets', scene: socketsChart }, 'scene'],
  controls,
  rooms,
  runs: readRuns(import.meta.glob('./runs/*.scenario', { query: '?raw', import: 'default', eager: true })),
});
