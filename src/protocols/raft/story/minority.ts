/** Says whom a server without a majority can still reach. */
import { inReach, isCut, type ProcessId, type Wait, type World, withStatus } from '../../../core/sim/define.ts';
import { lackOfMajority } from '../../common/leader.ts';
import { clusterOf } from './cluster.ts';
import * as reasons from './reason-strings.ts';

/** undefined if the server can reach a majority, or is not running. */
export function minorityWait(world: World, server: ProcessId): Wait | undefined {
  const cluster = clusterOf(world);
  const needs = lackOfMajority(cluster, server)?.needs;
  if (needs === undefined) return undefined;
  const others = inReach(world, server, cluster.servers).filter((id) => id !== server);
  if (withStatus(world, 'up', needs).some((id) => isCut(world, id, server) && !isCut(world, server, id)))
    return { text: reasons.exchangesWithFew(server), needs };
  if (others.length === 0) return { text: reasons.reachesNobody(server), needs };
  if (others.some((id) => !needs.includes(id))) return { text: reasons.reachesFewVoters(server, needs), needs };
  return { text: reasons.reachesOnly(server, others, others.length + 1, needs.length), needs };
}
