/** What a Raft cluster is for, how well it did, and what its processes wait for. */

import { say, type Words } from '#say';
import { lastLeader, nobody, waitsForAnswer } from '#strings/common-cluster.ts';
import { clusterWait, leaderWork, oldLeaderOf, roleIn, workingLeader } from '../../common/leader.ts';
import type { Instant } from '../../common/outages.ts';
import { currentOperation } from '../../common/retries.ts';
import type { OperationJob, ProcessId, RunResult, RunSoFar, Trace, Wait, Work, World } from '../../toolkit.ts';
import {
  eventsOfKind,
  harmMeasure,
  joined,
  operationJobs,
  operationText,
  operationWork,
  statesIn,
} from '../../toolkit.ts';
import { isCaughtUp } from '../algorithm/extensions/membership.ts';
import { compactedIndex, lastIndex, termAt } from '../algorithm/log.ts';
import { raftProcess } from '../algorithm/machine.ts';
import { lastSent, payloadAt } from '../algorithm/messages.ts';
import {
  configurationAt,
  configurationOf,
  isVoter,
  missingFromQuorum,
  otherVoters,
  voterCount,
} from '../algorithm/quorum.ts';
import { hasEnoughCopies, isOfOwnTerm } from '../algorithm/replication.ts';
import type { RaftContext } from '../algorithm/state.ts';
import * as captions from '../algorithm/strings.ts';
import { votesOf } from '../figures/describe.ts';
import * as strings from '../strings.ts';
import { needsMajority } from './assumed.ts';
import { clusterOf, groupsIn, rolesTaken, serverIn, tiedCandidates } from './cluster.ts';
import { deposedLeaders, lostEntries, MANY_DEPOSED, missedWrite, readsAskMajority } from './outcome.ts';
import * as reasons from './reason-strings.ts';
import { refusalReason } from './tell-membership.ts';

export function work(world: World, run: RunSoFar): readonly Work[] {
  const hasChanges = statesIn(raftProcess, world).some(({ log }) => log.configured !== null);
  const groupsAt = (id: ProcessId, { latest }: Instant) => {
    const state = serverIn(world, id);
    const index = Math.max(Number(latest(id, 'append').index ?? 0), compactedIndex(state.log));
    return groupsIn(configurationAt(state, index));
  };
  const leader = leaderWork(clusterOf(world), run, groupsAt, hasChanges ? ['append'] : []);
  // A membership change or a transfer that fails is answered with `false`.
  const jobs = operationJobs(run).map(
    (job): OperationJob =>
      job.input.args && job.operation?.result === false
        ? {
            ...job,
            status: 'refused',
            reason: joined([strings.changeRefused(operationText(job.input)), refusalReason(job, run.trace)]),
          }
        : job,
  );
  return [
    ...operationWork(run, jobs),
    { ...leader, tell: (tally) => (tally.waiting > 0 && tellTie(world, run)) || leader.tell(tally) },
  ];
}

/** If no server leads, and the newest term began with too many candidates at once. */
function tellTie(world: World, { trace, scenario }: RunSoFar): Words | undefined {
  const { servers } = clusterOf(world);
  const newest = serverIn(world, servers[0] ?? '');
  const { length } = tiedCandidates(trace, voterCount(newest));
  const isOpen = rolesTaken('candidate', trace).at(-1)?.detail.term === newest.term && scenario.rules === undefined;
  const isLed = servers.some((id) => roleIn(world, id) === 'leader');
  return length > 0 && isOpen && !isLed ? reasons.voteIsSplit(length, newest.term) : undefined;
}

/** Counting stale reads takes quadratic time. */
const MAX_OPERATIONS = 2000;

export function measures(world: World, { trace }: RunSoFar): readonly RunResult[] {
  const { operations } = trace;
  const leader = workingLeader(clusterOf(world));
  const stale = operations.length <= MAX_OPERATIONS && operations.filter((one) => missedWrite(one, operations));
  const deposed = deposedLeaders(trace);
  return [
    harmMeasure('lost-entries', strings.lostCount, lostEntries(world, trace)),
    ...(stale ? [harmMeasure('stale-reads', strings.staleCount, stale.length)] : []),
    { name: lastLeader, text: leader ? strings.inTerm(leader, serverIn(world, leader).term) : nobody },
    harmMeasure('deposed-leaders', strings.deposedCount, deposed, { from: MANY_DEPOSED }),
    harmMeasure(
      'ignored-commits',
      strings.ignoringCount,
      statesIn(raftProcess, world).filter((one) => ignoresCommit(one, trace)).length,
    ),
  ];
}

/** It is behind what its last accepted message called committed, with no crash since. No fault can cause that. */
function ignoresCommit({ self, commitIndex }: RaftContext, trace: Trace): boolean {
  const reply = lastSent('AppendEntriesReply', trace, ({ from, payload }) => from === self.id && payload.success);
  if (reply === undefined) return false;
  const { send, payload } = reply;
  const told = Math.min(payloadAt('AppendEntries', trace, trace.cause(send))?.commit ?? 0, payload.match);
  return (
    commitIndex < told && !eventsOfKind(trace, 'crash').some((id) => id > send && trace.lane(id) === trace.lane(send))
  );
}

export function waitsFor(process: ProcessId, world: World, run: RunSoFar): Wait | undefined {
  const old = oldLeaderOf(clusterOf(world), process);
  const asksNobody = currentOperation(world, process)?.op === 'read' && !readsAskMajority(run.scenario);
  if (old && asksNobody && serverIn(world, old.via).reads.some(({ from }) => from === process))
    return { ...old, text: reasons.leaseHasEnded(old.via) };
  return old && !asksNobody && needsMajority(serverIn(world, old.via), 'copies')
    ? old
    : waitInCluster(process, world, run);
}

function waitInCluster(process: ProcessId, world: World, { scenario, trace }: RunSoFar): Wait | undefined {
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
      if (needed > voterCount(state) || needed === granted.length) return undefined;
      return { text: strings.hasVotes(id, granted.length, needed), needs: without(granted) };
    }
    const index = lastIndex(log);
    const learners = change?.target.filter((one) => !isVoter(configurationOf(state), one)) ?? [];
    if (index === commitIndex)
      return learners.length > 0
        ? {
            text: joined([say`${captions.catchesUp(id, learners)}.`, strings.learnerHasNoVote]),
            assumes: [isCaughtUp],
            needs: learners,
          }
        : undefined;
    if (!isOfOwnTerm(state, { entryTerm: termAt(log, index) }))
      return { text: strings.needsOwnEntry(id, index), assumes: [isOfOwnTerm] };
    const holders = self.processes.filter((_, place) => matchIndex[place] === index);
    const missing = missingFromQuorum(configurationOf(state), holders, (copies, servers) =>
      hasEnoughCopies(state, { copies, servers }),
    );
    if (missing === 0 || missing > without(holders).length) return undefined;
    return { text: strings.needsCopies(id, missing, index), needs: without(holders) };
  });
}
