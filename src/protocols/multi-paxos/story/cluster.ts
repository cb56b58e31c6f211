import type { Cluster } from '../../common/leader.ts';
import { compareBallots } from '../../consensus/algorithm/ballot.ts';
import { statesIn, type World } from '../../toolkit.ts';
import { server } from '../algorithm/server.ts';

const NO_BALLOT = { round: 0, process: '' };

export function clusterOf(world: World): Cluster {
  const states = statesIn(server, world).sort((a, b) =>
    compareBallots(b.promised ?? NO_BALLOT, a.promised ?? NO_BALLOT),
  );
  const servers = states.map(({ self }) => self.id);
  return {
    world,
    servers,
    groupsOf: () => [servers],
    leaderOf: (id) => states.find(({ self }) => self.id === id)?.promised?.process,
  };
}
