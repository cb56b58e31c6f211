/** How hard a law is tried with one protocol. */

import type { ProtocolDefinition } from '../../src/core/sim/protocol.ts';
import { IS_LONG } from './run-count.ts';

/** Between them they use all that the kernel offers: clients, clocks, storage, streams, lies, roles, charts and reducers. */
const THOROUGH = new Set(['raft', 'tcp-reliability', 'ntp', 'links', 'accidental-corruption', 'lease']);

/**
 * Laws of the kernel are the same for every protocol: they are tried hard with a few and lightly with the others.
 * `LIGHTCONE_THOROUGH=1` tries them hard with all.
 */
export function trials({ id }: Pick<ProtocolDefinition, 'id'>, many: number, few = 2): { readonly numRuns: number } {
  return { numRuns: THOROUGH.has(id) || IS_LONG ? many : few };
}
