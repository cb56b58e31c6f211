/** The balancer in front of its servers and their queues. */
import { lengthText } from '../../../core/base/words.ts';
import { type RunSoFar, stateOf, type World } from '../../../core/sim/define.ts';
import { type Card, cardsOf, type Scene } from '../../../draw/scene/parts.ts';
import { backendOf, balancerIn } from '../algorithm/balancer.ts';
import { BALANCER, CLIENT, serversOf } from '../algorithm/cast.ts';
import type { Phase } from '../algorithm/messages.ts';
import { isPanic, phasesOf } from '../algorithm/policy.ts';
import { type Server, server } from '../algorithm/server.ts';

export function scene(world: World, { scenario }: RunSoFar): Scene {
  const state = balancerIn(world);
  const { options, backends } = state;
  const note = isPanic(phasesOf(backends), state) ? 'panic: uses all servers' : undefined;
  return {
    layout: { rows: [[CLIENT, BALANCER], serversOf(scenario)] },
    cards: cardsOf(world, ({ id, snapshot }): Card => {
      const own = stateOf(server, snapshot);
      if (own !== undefined) return serverCard(own, backendOf(state, id).breaker.phase);
      return id === BALANCER ? { role: options.policy, rows: [], note } : { role: '', rows: [] };
    }),
  };
}

function serverCard({ queue, options }: Server, phase: Phase): Card {
  const rows = [
    { label: 'a request takes', value: options.failing ? '0 ms' : lengthText(options.service) },
    { label: 'queue', cells: [...queue].map(({ request }) => ({ text: `#${request}`, color: 'seeking' })) },
  ];
  return phase === 'closed'
    ? { rows, note: options.failing ? 'answers with errors' : undefined }
    : { rows, role: `breaker ${phase}`, tone: phase === 'open' ? 'fault' : 'now' };
}
