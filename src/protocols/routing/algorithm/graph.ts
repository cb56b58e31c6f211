/** The network as a graph: the text of the option `links`, and distances in it. */
import { abridged, allOf, fail, ok, type ProcessId, type Result } from '../../toolkit.ts';

/** It works in both directions. */
export type Link = { readonly from: ProcessId; readonly to: ProcessId };

/** Enough for every pair of routers, in both directions. */
const MAX_ITEMS = 64;

/** Reads a list such as `ring,S2-S4`. A link that is named twice counts once. */
export function parseLinks(text: string, routers: readonly ProcessId[]): Result<readonly Link[], string> {
  const items = text.split(/[\s,]/).filter((item) => item !== '');
  if (items.length > MAX_ITEMS) return fail(`the list has more than ${MAX_ITEMS} links`);
  const read = allOf(items.map((item) => parseItem(item, routers)));
  if (!read.ok) return read;
  const named = read.value.flat();
  return ok(allPairs(routers).filter(({ from, to }) => neighborsOf(from, named).includes(to)));
}

function parseItem(item: string, routers: readonly ProcessId[]): Result<readonly Link[], string> {
  const word = item.toLowerCase();
  const ring = routers.map((from, index) => ({ from, to: routers[(index + 1) % routers.length] ?? from }));
  if (word === 'ring') return ok(ring);
  if (word === 'line') return ok(ring.slice(0, -1));
  if (word === 'mesh') return ok(allPairs(routers));
  const shown = `"${abridged(item, 30)}"`;
  const ends = word.split(/\p{Pd}/u);
  if (ends.length !== 2) return fail(`${shown} is not line, ring, mesh or a link such as S1-S2`);
  const [from, to] = ends.map((end) => routers.find((id) => id.toLowerCase() === end));
  if (from === undefined || to === undefined) return fail(`the link ${shown} must join two of ${routers.join(', ')}`);
  return from === to ? fail(`the link ${shown} joins a router to itself`) : ok([{ from, to }]);
}

function allPairs(routers: readonly ProcessId[]): readonly Link[] {
  return routers.flatMap((from, index) => routers.slice(index + 1).map((to) => ({ from, to })));
}

export function neighborsOf(router: ProcessId, links: readonly Link[]): readonly ProcessId[] {
  return links.flatMap(({ from, to }) => (from === router ? [to] : to === router ? [from] : []));
}

/** The hops to each router that `start` can reach, nearest first. */
export function distancesFrom(start: ProcessId, links: readonly Link[]): ReadonlyMap<ProcessId, number> {
  const distances = new Map([[start, 0]]);
  for (const [router, hops] of distances)
    for (const neighbor of neighborsOf(router, links)) if (!distances.has(neighbor)) distances.set(neighbor, hops + 1);
  return distances;
}
