/** What a router holds. Its table has one row, because the rows of other destinations would work alike. */
import { assert, type ProcessId, present } from '../../toolkit.ts';
import { distancesFrom, type Link, neighborsOf, parseLinks } from './graph.ts';
import type { RouterInput } from './options.ts';

export interface Route {
  /** null at the destination. */
  readonly next: ProcessId | null;
  readonly hops: number;
  /** From this router to the destination. Empty unless routers announce paths. */
  readonly path: readonly ProcessId[];
}

export interface Router extends Pick<RouterInput, 'id' | 'seed' | 'options' | 'rules'> {
  readonly destination: ProcessId;
  readonly isSource: boolean;
  readonly neighbors: readonly ProcessId[];
  /** The latest usable route through each neighbor. */
  readonly offers: readonly Route[];
  readonly route: Route | null;
  /** The route has changed since the last update. */
  readonly hasNews: boolean;
  readonly updates: number;
  readonly packets: number;
}

export function create({ id, processes, seed, options, rules }: RouterInput): Router {
  const destination = destinationOf(processes);
  const links = linksOf(options.links, processes);
  const farthest = [...distancesFrom(destination, links).keys()].at(-1);
  const isDestination = id === destination;
  return {
    id,
    seed,
    options,
    rules,
    destination,
    isSource: id === farthest && !isDestination,
    neighbors: neighborsOf(id, links),
    offers: [],
    route: isDestination ? { next: null, hops: 0, path: options.mode === 'path' ? [id] : [] } : null,
    hasNews: isDestination,
    updates: 0,
    packets: 0,
  };
}

export function destinationOf(routers: readonly ProcessId[]): ProcessId {
  return present(routers[0], 'the first router');
}

function linksOf(text: string, routers: readonly ProcessId[]): readonly Link[] {
  const links = parseLinks(text, routers);
  assert(links.ok, 'a scenario has valid links');
  return links.value;
}
