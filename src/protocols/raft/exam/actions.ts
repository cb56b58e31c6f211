/** Raft's steps as an exam tells them: whom an election or a leader's log reaches. */

import { restartAction } from '../../common/exam-actions.ts';
import { type ExamAction, type HeldRun, joined, type ProcessId, type TakenStep, type Waiting } from '../../toolkit.ts';
import { raftProcess } from '../algorithm/machine.ts';
import type { AppendEntriesReply } from '../algorithm/messages.ts';
import type { ServerLog } from './logs.ts';
import * as strings from './strings.ts';

export interface ServerRow extends ServerLog {
  readonly term: number;
  readonly commitIndex: number;
  readonly isUp: boolean;
  /** In its own view: a later term may have another leader. */
  readonly isLeader: boolean;
}

const CLIENT = 'C1';

/** `stand` takes the server's next term, and `outbid` a term above all. A leader has to restart first. */
export function election(run: HeldRun, { id, term, isLeader }: ServerRow, verb: 'stand' | 'outbid'): ExamAction {
  const next = 1 + (verb === 'stand' ? term : highestTerm(run));
  return {
    id: `${verb} ${id}`,
    title: isLeader ? strings.restartAndStand(id, next) : strings.stand(id, next),
    by: id,
    among: peersOf(run, id),
    play(to) {
      const restarts = isLeader && restartAction(run, id).play([]);
      for (let own = term; own < next; own += 1) run.trigger(id, 'electionTimeout');
      const { now } = run;
      for (const voter of to) {
        run.deliver({ type: 'RequestVote', to: voter, where: (_, { sentAt }) => sentAt === now });
        run.deliver({ type: 'RequestVoteReply' });
      }
      const timesOut = next === term + 1 ? strings.timesOut(id) : strings.timesOutUntil(id, next);
      return joined([restarts, timesOut, to.length === 0 ? strings.asksNobody : strings.asksForVotes(to)]);
    },
  };
}

export function write(run: HeldRun, leader: ProcessId): ExamAction {
  return {
    id: `write ${leader}`,
    title: strings.write(leader),
    by: leader,
    among: peersOf(run, leader),
    play(to) {
      // The client has one operation at a time, so it gives up an unanswered one.
      if (run.trace.operations.at(-1)?.return === null) run.trigger(CLIENT, 'requestTimeout');
      run.ask({ client: CLIENT, op: 'write', key: 'x', value: String(run.scenario.workload.length + 1), via: leader });
      run.deliver({ type: 'Request' });
      exchangeEntries(run, leader, to);
      return to.length === 0 ? strings.writesAlone(leader) : strings.writes(leader, to);
    },
  };
}

export function replication(run: HeldRun, leader: ProcessId): ExamAction {
  return {
    id: `replicate ${leader}`,
    title: strings.replicate(leader),
    by: leader,
    among: peersOf(run, leader),
    play(to) {
      run.trigger(leader, 'heartbeat');
      exchangeEntries(run, leader, to);
      return to.length === 0 ? strings.nothingArrives : strings.replicates(leader, to);
    },
  };
}

/** An action for each earlier step whose AppendEntries are still under way. */
export function lateArrivals(run: HeldRun, taken: readonly TakenStep[]): readonly ExamAction[] {
  return taken.flatMap(({ by, at }, place): ExamAction | [] => {
    const sent: Waiting = {
      type: 'AppendEntries',
      where: (_, { sentAt }) => sentAt > (taken[place - 1]?.at ?? 0) && sentAt <= at,
    };
    const among = [...new Set(run.waiting(sent).map(({ to }) => to))];
    if (among.length === 0) return [];
    return {
      id: `late ${place + 1}`,
      title: strings.arriveLate(by, place + 1),
      by,
      among,
      play(to) {
        run.deliverAll({ ...sent, to });
        run.deliverAll({ type: ['AppendEntriesReply', 'Reply'] });
        return to.length === 0 ? strings.nothingArrives : strings.arrivesLate(by, place + 1, to);
      },
    };
  });
}

export function highestTerm(run: HeldRun): number {
  return Math.max(...run.scenario.processes.map((id) => run.stateOf(raftProcess, id).term));
}

function peersOf(run: HeldRun, server: ProcessId): readonly ProcessId[] {
  return run.scenario.processes.filter((id) => id !== server && run.isUp(id));
}

/** The final answers wait for all retries, so that the outcome does not depend on how a leader lowers nextIndex. */
function exchangeEntries(run: HeldRun, leader: ProcessId, followers: readonly ProcessId[]): void {
  const { now } = run;
  const { term } = run.stateOf(raftProcess, leader);
  const isMismatch = (reply: AppendEntriesReply) => !reply.success && reply.term === term;
  for (const to of followers) {
    do run.deliver({ type: 'AppendEntries', to, where: (_, { sentAt }) => sentAt >= now });
    while (run.deliver({ type: 'AppendEntriesReply', where: isMismatch }));
  }
  run.deliverAll({ type: ['AppendEntriesReply', 'Reply'] });
}
