/** The graph, with each router's row for the destination and an arrow to its next hop. */
import { type Card, cardsOf, type ProcessId, type RunSoFar, type Scene, type World } from '../../toolkit.ts';
import { pathText } from '../algorithm/messages.ts';
import { destinationOf, type Router } from '../algorithm/state.ts';
import { routerOf } from '../claims/tables.ts';
import { isInLoop, networkOf } from '../story/network.ts';

export function scene(world: World, { scenario }: RunSoFar): Scene {
  const network = networkOf(world);
  const toneOf = (from: ProcessId, to: ProcessId) =>
    isInLoop(from, network) || !network.connected(from, to) ? 'fault' : 'leading';
  return {
    crowd: {
      badge: true,
      links: world.processes.flatMap(({ id, snapshot }) =>
        routerOf(snapshot).neighbors.map((to) => ({ from: id, to })),
      ),
      legend: [{ label: `next hop to ${destinationOf(scenario.processes)}`, mark: 'arrow', tone: 'leading' }],
    },
    cards: cardsOf(world, ({ id, snapshot }) => cardOf(routerOf(snapshot), isInLoop(id, network))),
    pointers: network.routers.flatMap(({ id, route }) =>
      route?.next ? [{ from: id, to: route.next, tone: toneOf(id, route.next) } as const] : [],
    ),
  };
}

function cardOf({ id, destination, isSource, route, options }: Router, isLooping: boolean): Card {
  const hops = { label: 'hops', value: route?.hops ?? '∞' };
  if (id === destination) return { role: 'destination', tone: 'leading', rows: [hops] };
  const way =
    options.mode === 'path'
      ? { label: 'path', value: route ? pathText(route.path) : 'none' }
      : { label: 'via', value: route?.next };
  return {
    role: isSource ? 'source' : '',
    tone: isLooping ? 'fault' : route ? 'following' : 'neutral',
    rows: [hops, way],
  };
}
