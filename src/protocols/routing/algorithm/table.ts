/** How a router builds its table: distributed Bellman-Ford, with distances (RFC 2453) or paths (RFC 4271). */
import type { Effect, ProcessId, Reaction } from '../../toolkit.ts';
import { cancelTimer, isSame, rulesOver, startTimer } from '../../toolkit.ts';
import { type RouteChange, send, step, type Update } from './messages.ts';
import { MAX_INFINITY } from './options.ts';
import type { Route, Router } from './state.ts';

const rule = rulesOver(({ rules }: Router) => rules, {
  hops: ['number', 'the distance through this neighbor'],
  best: ['number', 'the distance of the best route so far'],
  infinity: ['number', 'the distance that counts as unreachable', ({ options }) => options.infinity],
  onPath: ['condition', 'this router is on the announced path'],
  isNextHop: ['condition', 'the route leads through this neighbor'],
});

export const hidesRoute = rule('hides-route', {
  says: 'The neighbor is its next hop.',
  source: 'RFC 2453 §3.4.3',
  facts: ['isNextHop'],
  is: 'isNextHop',
});

export const acceptsPath = rule('accepts-path', {
  says: 'The router itself is not on the path.',
  source: 'RFC 4271 §9.1.2',
  facts: ['onPath'],
  is: 'not onPath',
});

export const isReachable = rule('is-reachable', {
  says: 'The distance is below infinity.',
  source: 'RFC 2453 §3.4.2',
  facts: ['hops', 'infinity'],
  is: 'hops < infinity',
});

export const isBetter = rule('is-better', {
  says: 'A route is better if it has fewer hops.',
  source: 'RFC 2453 §3.4',
  facts: ['hops', 'best'],
  is: 'hops < best',
});

export const forgetsSilent = rule('forgets-silent', {
  says: 'It forgets the route through that neighbor.',
  source: 'RFC 2453 §3.4.1',
  is: 'true',
});

export function announcements(state: Router): readonly Effect[] {
  const { neighbors, route, options, hasNews: isNew } = state;
  return neighbors.map((to) => {
    const isHidden = options.mode === 'split-horizon' && hidesRoute(state, { isNextHop: route?.next === to });
    const { hops, path } = route === null || isHidden ? { hops: null, path: [] } : route;
    return send(to, 'Update', { hops, path, isNew });
  });
}

export function learn(state: Router, neighbor: ProcessId, update: Update): Reaction<Router> {
  const { id, destination, options } = state;
  if (id === destination) return [state, []];
  const refuse = (reason: RouteChange['reason'], ...effects: readonly Effect[]) =>
    choose(without(state, neighbor), { neighbor, reason }, [cancelTimer('timeout', neighbor), ...effects]);
  if (update.hops === null) return refuse('withdrawn');
  const hasPaths = options.mode === 'path';
  if (hasPaths && !acceptsPath(state, { onPath: update.path.includes(id) }))
    return refuse('own-path', step('reject', { neighbor, path: update.path }));
  const hops = update.hops + 1;
  if (!isReachable(state, { hops })) return refuse('infinity');
  // Only changed rules let a path grow to this limit.
  const path = hasPaths ? [id, ...update.path].slice(0, MAX_INFINITY) : [];
  const offers = [...without(state, neighbor).offers, { next: neighbor, hops, path }];
  const timer = startTimer('timeout', options.timeout, { peer: neighbor }, neighbor);
  return choose({ ...state, offers }, { neighbor, reason: 'offer' }, [timer]);
}

export function forget(state: Router, neighbor: ProcessId): Reaction<Router> {
  if (!forgetsSilent(state)) return [state, []];
  return choose(without(state, neighbor), { neighbor, reason: 'silence' }, [step('forget', { neighbor })]);
}

function without(state: Router, neighbor: ProcessId): Router {
  return { ...state, offers: state.offers.filter(({ next }) => next !== neighbor) };
}

function choose(
  state: Router,
  cause: Pick<RouteChange, 'neighbor' | 'reason'>,
  effects: readonly Effect[],
): Reaction<Router> {
  const old = state.route;
  const route = bestOffer(state);
  if (isSame(route, old)) return [state, effects];
  const change = {
    next: route?.next ?? null,
    hops: route?.hops ?? null,
    oldNext: old?.next ?? null,
    oldHops: old?.hops ?? null,
  };
  return [{ ...state, route, hasNews: true }, [...effects, step('route', { ...change, ...cause })]];
}

/** In a tie the next hop stays. */
function bestOffer(state: Router): Route | null {
  const current = state.offers.find(({ next }) => next === state.route?.next);
  let best = current ?? null;
  for (const offer of state.offers.filter((one) => one !== current))
    if (best === null || isBetter(state, { hops: offer.hops, best: best.hops })) best = offer;
  return best;
}
