/** The clusters that questions start from. */

import { assert, type RandomSource } from '../../toolkit.ts';
import { electable, type ServerLog, startsWith } from './logs.ts';

/** Far more than the rarest start takes. */
const MAX_HISTORIES = 50_000;

/** The client tries each command once, so that no entry is a retry. */
export function emptyStart(size: number): string {
  return `raft processes=${size}\nset maxTries=1`;
}

/** Logs that the leaders of so many terms can leave behind, as in figure 7. All servers are in the last of the terms. */
export function startAfter(
  { size, terms }: { readonly size: number; readonly terms: number },
  random: RandomSource,
  isWanted: (servers: readonly ServerLog[]) => boolean,
): string {
  for (let tries = 0; ; tries += 1) {
    assert(tries < MAX_HISTORIES, 'some history leaves the wanted logs');
    let servers: readonly ServerLog[] = Array.from({ length: size }, (_, place) => ({ id: `S${place + 1}`, log: [] }));
    for (let term = 1; term <= terms; term += 1) servers = afterTerm(servers, term, random);
    if (isWanted(servers))
      return [emptyStart(size), ...servers.map(({ id, log }) => `initial ${id} term=${terms} log=${log}`)].join('\n');
  }
}

/** A leader appends entries, and some followers get a part of its log. The first entry reaches all. */
function afterTerm(servers: readonly ServerLog[], term: number, random: RandomSource): readonly ServerLog[] {
  const leader = random.oneOf(electable(servers));
  const log = [...leader.log, ...random.oneOf([[term], [term], [term, term]])];
  const reach = term === 1 ? 1 : random.oneOf([0, 0.3, 0.6]);
  return servers.map((one) => {
    if (one === leader) return { ...one, log };
    const sent = random.chance(reach) ? log.slice(0, random.within(Math.max(1, leader.log.length), log.length)) : [];
    return startsWith(one.log, sent) ? one : { ...one, log: sent };
  });
}
