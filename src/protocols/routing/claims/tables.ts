/** Compares the routers' tables with the real network. */
import { type ProcessId, present, type Snapshot, stateOf } from '../../toolkit.ts';
import { distancesFrom } from '../algorithm/graph.ts';
import { hopsText } from '../algorithm/messages.ts';
import { router } from '../algorithm/router.ts';
import type { Router } from '../algorithm/state.ts';

export interface Network {
  /** Those that are up. */
  readonly routers: readonly Router[];
  connected(from: ProcessId, to: ProcessId): boolean;
}

export function routerOf(snapshot: Snapshot): Router {
  return present(stateOf(router, snapshot), 'a router');
}

/** The real distances to the destination, over links that work both ways. */
function realDistances({ routers, connected }: Network): ReadonlyMap<ProcessId, number> {
  const destination = routers.find((one) => one.id === one.destination);
  const links = routers
    .flatMap(({ id, neighbors }) => neighbors.map((to) => ({ from: id, to })))
    .filter(({ from, to }) => routers.some(({ id }) => id === to) && connected(from, to) && connected(to, from));
  return destination ? distancesFrom(destination.id, links) : new Map();
}

/** What is wrong with the first wrong table; undefined if the tables have converged. */
export function wrongTable(network: Network): string | undefined {
  const distances = realDistances(network);
  for (const { id, route, destination, options } of network.routers) {
    const real = distances.get(id) ?? Infinity;
    if (id === destination || (route === null && real >= options.infinity)) continue;
    if (!route?.next) return `${id} has no route, although ${destination} is ${hopsText(real)} away`;
    const { next, hops } = route;
    const belief = `${id} counts ${hopsText(hops)} via ${next}`;
    if (real === Infinity) return `${belief}, but no working path joins it to ${destination}`;
    if (hops !== real) return `${belief}, but the shortest working path has ${hopsText(real)}`;
    if (distances.get(next) !== real - 1 || !network.connected(id, next) || !network.connected(next, id))
      return `${belief}, but no such path works`;
  }
  return undefined;
}
