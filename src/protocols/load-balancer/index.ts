/** A load balancer with a circuit breaker for each server. */

import { defineProtocol, kind, readRuns } from '../toolkit.ts';
import { balancer } from './algorithm/balancer.ts';
import { cast, names } from './algorithm/cast.ts';
import { flaws, listing } from './algorithm/listing.ts';
import { messages, steps } from './algorithm/messages.ts';
import { options } from './algorithm/options.ts';
import { sender } from './algorithm/sender.ts';
import { server } from './algorithm/server.ts';
import { allEjected, anotherChance, failingIsEjected, heldByGc, onlyProbes } from './claims/claims.ts';
import { controls } from './controls.ts';
import { loadChart } from './figures/load-chart.ts';
import { requestsChart } from './figures/requests-chart.ts';
import { scene } from './figures/scene.ts';
import rooms from './load-balancer.rooms?raw';
import { outcome } from './story/outcome.ts';
import { tell } from './story/tell.ts';
import { tolerance } from './story/tolerance.ts';
import { measures, waitsFor, work } from './story/work.ts';

export const loadBalancer = defineProtocol({
  id: 'load-balancer',
  title: 'Load balancing and circuit breakers',
  source: 'Resilience4j, CircuitBreaker; Envoy, “Panic threshold”; Kleppmann 2017, ch. 8',
  summary: 'A balancer sends each request to a server. If one server is slow or fails, how many requests suffer?',
  scene,
  figures: [
    { id: 'requests', title: 'Requests', scene: requestsChart },
    { id: 'load', title: 'Load', scene: loadChart },
    'scene',
    { id: 'breaker', title: 'Breaker' },
  ],
  names,
  processes: { usual: 5, min: 3, max: 8 },
  kinds: {
    server: kind({
      machine: server,
      extensionTimers: ['gcPause'],
      facts: [
        { field: 'waiting', label: 'requests in the queue', of: ({ queue }) => queue.length },
        { field: 'garbage' },
      ],
    }),
    balancer: kind({
      machine: balancer,
      timers: ['timeout', 'breakerWait'],
      extensionTimers: ['gcTimeout'],
      facts: [
        { field: 'breakers', of: ({ backends }) => backends.map(({ breaker }) => breaker.phase) },
        { field: 'unanswered', of: ({ backends }) => backends.map(({ unanswered }) => unanswered) },
        ({ backends }) =>
          backends.map(({ server: name, breaker, unanswered }) => {
            return { name, value: `breaker ${breaker.phase}, ${unanswered} unanswered` };
          }),
      ],
    }),
    sender: kind({ machine: sender, facts: [{ field: 'rate' }, { field: 'request' }], timers: ['interval'] }),
  },
  extensionsIn: ({ options }) => ((options.gc ?? 'off') === 'off' ? [] : ['gc']),
  cast,
  messages,
  steps,
  tell,
  outcome,
  work,
  measures,
  waitsFor,
  tolerance,
  options,
  hasOwnService: true,
  roles: {
    idle: 'following',
    busy: 'seeking',
    collecting: { title: 'GC pause', says: 'collects its garbage', tone: 'neutral' },
    balancing: 'neutral',
    sending: 'neutral',
  },
  always: [failingIsEjected, onlyProbes],
  atEnd: [anotherChance],
  sometimes: [allEjected, heldByGc],
  listing,
  flaws,
  controls,
  rooms,
  runs: readRuns(import.meta.glob('./runs/*.scenario', { query: '?raw', import: 'default', eager: true })),
});
