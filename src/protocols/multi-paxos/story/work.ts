/** What the servers are for, and what their processes wait for. */

import { say, type Words } from '#say';
import { lastLeader, nobody } from '#strings/common-cluster.ts';
import { clusterWait, leaderWork, oldLeaderOf, roleIn, workingLeader } from '../../common/leader.ts';
import { appliedWork } from '../../common/unapplied.ts';
import { ballotText, compareBallots } from '../../consensus/algorithm/ballot.ts';
import type { ProcessId, RunResult, RunSoFar, Wait, Work, World } from '../../toolkit.ts';
import { fewest, harmMeasure, stateIn } from '../../toolkit.ts';
import { hasEnoughAccepts, hasEnoughPromises, votesFor } from '../algorithm/leader.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { server } from '../algorithm/server.ts';
import { majorityOf, openSlots } from '../algorithm/state.ts';
import { clusterOf } from './cluster.ts';

export function work(world: World, run: RunSoFar): readonly Work[] {
  const applied = stepsIn('apply', run.trace).flatMap(({ detail: { command } }) =>
    command ? `${command.client}/${command.request}` : [],
  );
  return [...appliedWork(run, applied), leaderWork(clusterOf(world), run)];
}

export function measures(world: World, run: RunSoFar): readonly RunResult[] {
  return [
    { name: lastLeader, text: workingLeader(clusterOf(world)) ?? nobody },
    harmMeasure('reopened-slots', 'The number of chosen slots that a new leader treats as free', reopenedSlots(run)),
  ];
}

/** A value is chosen once a majority has accepted it in one ballot. Every leader of a higher ballot must find it. */
function reopenedSlots({ scenario, trace }: RunSoFar): number {
  const leads = stepsIn('lead', trace).map(({ detail }) => detail);
  const votes = new Map<string, Set<ProcessId>>();
  const slots = new Set<number>();
  for (const { process, detail } of stepsIn('accept', trace)) {
    const { slot, ballot } = detail;
    const key = `${slot} ${ballotText(ballot)}`;
    const voters = (votes.get(key) ?? new Set<ProcessId>()).add(process);
    votes.set(key, voters);
    if (voters.size !== majorityOf(scenario.processes.length)) continue;
    if (leads.some((lead) => lead.next <= slot && compareBallots(lead.ballot, ballot) > 0)) slots.add(slot);
  }
  return slots.size;
}

export function waitsFor(process: ProcessId, world: World, run: RunSoFar): Wait | undefined {
  return oldLeaderOf(clusterOf(world), process) ?? waitInCluster(process, world, run);
}

function waitInCluster(process: ProcessId, world: World, { trace }: RunSoFar): Wait | undefined {
  return clusterWait(clusterOf(world), process, trace, (id) => {
    const state = stateIn(server, world, id);
    if (state === undefined) return undefined;
    const { peers } = state.self;
    const has = (
      answers: readonly ProcessId[],
      what: Words,
      isEnough: (count: number) => boolean,
    ): Wait | undefined => {
      const needed = fewest(peers.length + 1, isEnough);
      if (needed <= answers.length || needed > peers.length + 1) return undefined;
      return {
        text: say`${id} has ${answers.length} of the ${needed} ${what}.`,
        needs: peers.filter((peer) => !answers.includes(peer)),
      };
    };
    if (roleIn(world, id) === 'candidate')
      return has(
        state.promises.map(({ from }) => from),
        say`promises that it needs`,
        (length) =>
          hasEnoughPromises({ ...state, promises: Array.from({ length }, () => ({ from: id, accepted: [] })) }),
      );
    const [slot] = openSlots(state, state.next);
    if (slot === undefined) return undefined;
    const votes = votesFor(state, slot);
    return votes.length > 0
      ? has(votes, say`acceptances that slot ${slot} needs`, (accepts) => hasEnoughAccepts(state, { accepts }))
      : { text: say`${id} has proposed nothing for slot ${slot}, and cannot apply later slots before it.` };
  });
}
