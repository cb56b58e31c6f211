/** What a Raft cluster is for, what its processes wait for, and why it survives a fault. */

import { waitsForAnswer } from '#strings/cluster.ts';
import { present } from '../../../core/base/assert.ts';
import {
  type OperationJob,
  operationJobs,
  operationText,
  operationWork,
  type ProcessId,
  type RunSoFar,
  stateIn,
  statesIn,
  type Wait,
  type Work,
  type World,
} from '../../../core/sim/define.ts';
import { type Cluster, clusterWait, type Groups, leaderWork, roleIn } from '../../common/leader.ts';
import { currentOperation } from '../../common/retries.ts';
import { compactedIndex, lastIndex, termAt } from '../algorithm/log.ts';
import { raftProcess } from '../algorithm/machine.ts';
import type { Configuration } from '../algorithm/messages.ts';
import { configurationAt, configurationOf, isVoter, missingFromQuorum, otherVoters } from '../algorithm/quorum.ts';
import { isOfOwnTerm } from '../algorithm/replication.ts';
import type { RaftContext } from '../algorithm/state.ts';
import { votesOf } from '../figures/describe.ts';
import * as strings from '../strings.ts';

export function serverIn(world: World, id: ProcessId): RaftContext {
  return present(stateIn(raftProcess, world, id), 'server');
}

const groupsIn = ({ voters, old = voters }: Configuration): Groups => [voters, old];

export function clusterOf(world: World): Cluster {
  const states = statesIn(raftProcess, world).sort((a, b) => b.term - a.term);
  return {
    world,
    servers: states.map(({ self }) => self.id),
    groupsOf: (id) => groupsIn(configurationOf(serverIn(world, id))),
  };
}

export function work(world: World, run: RunSoFar): readonly Work[] {
  const hasChanges = statesIn(raftProcess, world).some(({ log }) => log.configured !== null);
  const leader = leaderWork(
    clusterOf(world),
    run,
    (id, { latest }) => {
      const state = serverIn(world, id);
      return groupsIn(
        configurationAt(state, Math.max(Number(latest(id, 'append').index ?? 0), compactedIndex(state.log))),
      );
    },
    hasChanges ? ['append'] : [],
  );
  // A membership change or a transfer that fails is answered with `false`.
  const jobs = operationJobs(run).map(
    (job): OperationJob =>
      job.input.args && job.operation?.result === false
        ? { ...job, status: 'refused', reason: strings.changeRefused(operationText(job.input)) }
        : job,
  );
  return [...operationWork(run, jobs), leader];
}

export function waitsFor(process: ProcessId, world: World, { scenario, trace }: RunSoFar): Wait | undefined {
  const operation = currentOperation(world, process);
  // These reads need no majority.
  if (operation?.op === 'read' && String(scenario.options.reads).endsWith('-follower'))
    return { text: waitsForAnswer(process, operationText(operation)), needs: scenario.processes };
  return clusterWait(clusterOf(world), process, trace, (id) => {
    const state = serverIn(world, id);
    const { log, commitIndex, self, matchIndex, change } = state;
    const without = (done: readonly ProcessId[]) => otherVoters(state).filter((one) => !done.includes(one));
    if (roleIn(world, id) !== 'leader') {
      const { granted, needed } = votesOf(state);
      return { text: strings.hasVotes(id, granted.length, needed), needs: without(granted) };
    }
    const index = lastIndex(log);
    const learners = change?.target.filter((one) => !isVoter(configurationOf(state), one)) ?? [];
    if (index === commitIndex)
      return learners.length > 0 ? { text: `${strings.catchesUp(id, learners)}.`, needs: learners } : undefined;
    if (!isOfOwnTerm(state, { entryTerm: termAt(log, index) })) return { text: strings.needsOwnEntry(id, index) };
    const holders = self.processes.filter((_, place) => matchIndex[place] === index);
    const missing = missingFromQuorum(configurationOf(state), holders);
    return { text: strings.needsCopies(id, missing, index), needs: without(holders) };
  });
}
