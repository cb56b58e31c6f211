/** A router's timers, and how it forwards packets by its table. */
import { drawWithin, type Effect, type Reaction, reducer, rulesOver, startTimer } from '../../toolkit.ts';
import { type Packet, type RouterEvent, send, step } from './messages.ts';
import { create, type Router } from './state.ts';
import { announcements, forget, learn } from './table.ts';

const rule = rulesOver(({ rules }: Router) => rules, {
  ttl: ['number', 'the number of links that the packet may still cross'],
});

export const mayForward = rule('may-forward', {
  says: 'The packet’s time to live is not used up.',
  source: 'RFC 791 §3.1',
  facts: ['ttl'],
  is: 'ttl > 0',
});

export const router = reducer<Router, RouterEvent>({
  id: 'router',
  create,
  start: (state) => [state, [updateTimer(state), ...(state.isSource ? [packetTimer(state)] : [])]],
  on: {
    update(state) {
      const next = { ...state, hasNews: false, updates: state.updates + 1 };
      return [next, [...announcements(state), updateTimer(next)]];
    },
    Update: (state, { from, payload }) => learn(state, from, payload),
    timeout: (state, { peer }) => forget(state, peer),
    packet: originate,
    Packet: (state, { payload }) => [state, receive(state, payload)],
  },
});

function updateTimer({ id, seed, updates, options }: Router): Effect {
  return startTimer('update', drawWithin(seed, `${id}/update/${updates}`, options.interval));
}

function packetTimer({ options }: Router): Effect {
  return startTimer('packet', options.packetInterval);
}

/** The first packet waits for a route, so that the start loses none. */
function originate(state: Router): Reaction<Router> {
  if (state.packets === 0 && state.route === null) return [state, [packetTimer(state)]];
  const packet = state.packets + 1;
  const forwarding = forward(state, { packet, ttl: state.options.ttl, visited: [] });
  return [{ ...state, packets: packet }, [step('originate', { packet }), forwarding, packetTimer(state)]];
}

function receive(state: Router, payload: Packet): readonly Effect[] {
  const { packet, visited } = payload;
  if (state.id === state.destination) return [step('arrive', { packet, visited })];
  return [...(visited.includes(state.id) ? [step('loop', { packet })] : []), forward(state, payload)];
}

function forward(state: Router, { packet, ttl, visited }: Packet): Effect {
  const next = state.route?.next;
  if (!next) return step('discard', { packet, reason: 'no-route' });
  if (!mayForward(state, { ttl })) return step('discard', { packet, reason: 'ttl' });
  return send(next, 'Packet', { packet, ttl: ttl - 1, visited: [...new Set([...visited, state.id])] });
}
