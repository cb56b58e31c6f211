/** The balancer in front of its servers and their queues. */

import type { Card, ProcessId, RunSoFar, Scene, World } from '../../toolkit.ts';
import { cardsOf, exactLength, stateOf } from '../../toolkit.ts';
import { balancerIn } from '../algorithm/balancer.ts';
import { BALANCER, CLIENT, serversOf } from '../algorithm/cast.ts';
import { hasLeaders, partitionsOf } from '../algorithm/leaders.ts';
import { backendOf, isPanic, type Pool, phasesOf } from '../algorithm/policy.ts';
import { type Server, server } from '../algorithm/server.ts';

export function scene(world: World, { scenario }: RunSoFar): Scene {
  const state = balancerIn(world);
  const { options, backends } = state;
  const note = isPanic(phasesOf(backends), state) ? 'panic: uses all servers' : undefined;
  return {
    layout: { rows: [[CLIENT, BALANCER], serversOf(scenario)] },
    cards: cardsOf(world, ({ id, snapshot }): Card => {
      const own = stateOf(server, snapshot);
      if (own !== undefined) return serverCard(own, state, id);
      return id === BALANCER
        ? { role: hasLeaders(state) ? 'routes to leaders' : options.policy, rows: [], note }
        : { role: '', rows: [] };
    }),
  };
}

function serverCard({ queue, options, garbage }: Server, pool: Pool, id: ProcessId): Card {
  const { breaker, drain } = backendOf(pool, id);
  const { phase } = breaker;
  const rows = [
    { label: 'a request takes', value: options.failing ? '0 ms' : exactLength(options.service) },
    { label: 'queue', cells: [...queue].map(({ request }) => ({ text: `#${request}`, color: 'seeking' })) },
    ...(hasLeaders(pool) ? [{ label: 'leads partition', value: partitionsOf(pool, id).join(', ') || 'none' }] : []),
    ...(options.gc === 'off' ? [] : [{ label: 'heap', level: garbage, of: options.heap }]),
  ];
  return phase === 'closed'
    ? { rows, note: options.failing ? 'answers with errors' : drain === null ? undefined : 'drained' }
    : { rows, role: `breaker ${phase}`, tone: phase === 'open' ? 'fault' : 'now' };
}
