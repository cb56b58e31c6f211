/** Routing tables from distance vectors, as in RIP, or from path vectors, as in BGP. */

import { defineProtocol, kind, readRuns } from '../toolkit.ts';
import { listing } from './algorithm/listing.ts';
import { messages, steps } from './algorithm/messages.ts';
import { options } from './algorithm/options.ts';
import { router } from './algorithm/router.ts';
import { converges, noCounting, situations } from './claims/claims.ts';
import { controls } from './controls.ts';
import { scene } from './figures/scene.ts';
import rooms from './routing.rooms?raw';
import { outcome } from './story/outcome.ts';
import { tell } from './story/tell.ts';
import { tolerance } from './story/tolerance.ts';
import { measures, work } from './story/work.ts';

export const routing = defineProtocol({
  id: 'routing',
  title: 'Routing tables',
  source: 'RFC 2453 (RIP) and RFC 4271 (BGP)',
  summary:
    'Routers learn the next hop from their neighbors. After a cut, distances can count to infinity, and paths cannot.',
  names: { S: 'Router' },
  processes: { usual: 5, min: 2, max: 8 },
  kinds: {
    process: kind({
      machine: router,
      timers: ['update', 'timeout', 'packet'],
      // So that no two packets have the same number.
      durable: ['packets'],
      facts: [
        { field: 'hops', of: ({ route }) => route?.hops },
        { field: 'next', of: ({ route }) => route?.next },
        { field: 'path', of: ({ route }) => route?.path ?? [] },
      ],
    }),
  },
  roles: { router: 'following' },
  messages,
  steps,
  options,
  listing,
  always: [noCounting],
  atEnd: [converges],
  sometimes: situations,
  tell,
  outcome,
  tolerance,
  work,
  measures,
  scene,
  controls,
  rooms,
  runs: readRuns(import.meta.glob('./runs/*.scenario', { query: '?raw', import: 'default', eager: true })),
});
