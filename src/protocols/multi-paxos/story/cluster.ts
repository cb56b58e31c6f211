/** The servers as a cluster, and whom a server without a majority can still reach. */
import { listOf } from '../../../core/base/words.ts';
import {
  inReach,
  isCut,
  type ProcessId,
  statesIn,
  type Wait,
  type World,
  withStatus,
} from '../../../core/sim/define.ts';
import { type Cluster, lackOfMajority } from '../../common/leader.ts';
import { compareBallots } from '../../consensus/algorithm/ballot.ts';
import { server } from '../algorithm/server.ts';

const NO_BALLOT = { round: 0, process: '' };

export function clusterOf(world: World): Cluster {
  const states = statesIn(server, world).sort((a, b) =>
    compareBallots(b.promised ?? NO_BALLOT, a.promised ?? NO_BALLOT),
  );
  const servers = states.map(({ self }) => self.id);
  return { world, servers, groupsOf: () => [servers] };
}

/** undefined if the server can reach a majority, or is not running. */
export function minorityWait(world: World, id: ProcessId): Wait | undefined {
  const needs = lackOfMajority(clusterOf(world), id)?.needs;
  if (needs === undefined) return undefined;
  if (withStatus(world, 'up', needs).some((other) => isCut(world, other, id) && !isCut(world, id, other)))
    return { text: `${id} cannot exchange messages with a majority: some links work in one direction only.`, needs };
  const others = inReach(world, id, needs).filter((other) => other !== id);
  if (others.length === 0) return { text: `${id} can reach no other server, so it has no majority.`, needs };
  const text = `${id} can reach only ${listOf(others)}, and ${others.length + 1} of ${needs.length} servers are not a majority.`;
  return { text, needs };
}
