/** Questions about a cluster and its past, which sentences, work and figures share. */

import type { Cluster, Groups } from '../../common/leader.ts';
import { type ProcessId, present, stateIn, statesIn, type Trace, type World } from '../../toolkit.ts';
import { hasEntry } from '../algorithm/log.ts';
import { raftProcess } from '../algorithm/machine.ts';
import { type Configuration, stepsIn } from '../algorithm/messages.ts';
import { configurationOf } from '../algorithm/quorum.ts';
import type { RaftContext } from '../algorithm/state.ts';

/** Bounds the steps that a sentence or a picture reads in a long run. */
export const RECENT = { latest: 100 };

export function serverIn(world: World, id: ProcessId): RaftContext {
  return present(stateIn(raftProcess, world, id), 'server');
}

export const groupsIn = ({ voters, old = voters }: Configuration): Groups => [voters, old];

export function clusterOf(world: World): Cluster {
  const states = statesIn(raftProcess, world).sort((a, b) => b.term - a.term);
  return {
    world,
    servers: states.map(({ self }) => self.id),
    groupsOf: (id) => groupsIn(configurationOf(serverIn(world, id))),
    leaderOf: (id) => serverIn(world, id).leader,
  };
}

/** The recent steps by which servers took this role, oldest first. */
export function rolesTaken(role: 'candidate' | 'leader', trace: Trace) {
  return stepsIn('role', trace, RECENT).filter(({ detail }) => detail.role === role);
}

/** The candidates of the latest instant in which one stood, if they are so many that none can get a majority. */
export function tiedCandidates(trace: Trace, voters: number): readonly ProcessId[] {
  const stood = rolesTaken('candidate', trace);
  const last = stood.at(-1);
  const tied = stood.filter(({ at, detail }) => at === last?.at && detail.term === last.detail.term);
  return tied.length > 1 && 2 * (voters - tied.length + 1) <= voters ? tied.map(({ process }) => process) : [];
}

/** By the latest commits in the trace, because a new leader may not know yet what is committed. */
export function committedIndex(trace: Trace): number {
  return Math.max(0, ...stepsIn('commit', trace, { latest: 20 }).map(({ detail }) => detail.index));
}

/** A committed entry that the leader lacks. A leader whose votes come late may lack what a newer term has committed. */
export function lostEntry(leader: RaftContext, servers: readonly RaftContext[], trace: Trace) {
  if (servers.some(({ term }) => term > leader.term)) return undefined;
  return stepsIn('apply', trace, RECENT).find(({ detail }) => !hasEntry(leader.log, detail.index, detail.term))?.detail;
}
