/** What the replicas are for, what they and their clients wait for, and why PBFT survives a fault. */

import { count, joined, listOf } from '../../../core/base/words.ts';
import {
  inReach,
  operationWork,
  type ProcessId,
  type RunSoFar,
  stateIn,
  statesIn,
  type Wait,
  type Work,
  type World,
} from '../../../core/sim/define.ts';
import { outageJobs } from '../../common/outages.ts';
import { currentOperation } from '../../common/retries.ts';
import { commandText } from '../algorithm/messages.ts';
import { votesFor } from '../algorithm/phases.ts';
import { primaryOf, quorumOf, replyQuorumOf } from '../algorithm/quorums.ts';
import { replica } from '../algorithm/replica.ts';
import { isPrimary, type Replica, slotOf } from '../algorithm/state.ts';
import { liarsAt } from './lies.ts';

/** Without a quorum the service is out, even if no client asks. */
export function work(_world: World, run: RunSoFar): readonly Work[] {
  const quorum = quorumOf(run.scenario.processes.length, run.scenario.flaws);
  const service: Work = {
    id: 'quorum',
    isOngoing: true,
    jobs: outageJobs(run, ['role'], undefined, ({ running, reach }) =>
      running.some((id) => reach(id).length >= quorum),
    ),
    tell: ({ waiting }) =>
      waiting > 0 ? `No quorum of ${count(quorum, 'replica')} is in touch.` : 'The replicas had a quorum.',
    wait: 'The longest time without a quorum',
  };
  return [...operationWork(run), service];
}

export function waitsFor(process: ProcessId, world: World, { scenario }: RunSoFar): Wait | undefined {
  const state = stateIn(replica, world, process);
  if (state !== undefined) return replicaWait(state);
  if (currentOperation(world, process) === undefined) return undefined;
  const { processes, flaws } = scenario;
  const needed = replyQuorumOf(processes.length, flaws);
  const reached = inReach(world, process, processes);
  const liars = liarsAt(scenario, world.at);
  const holder = statesIn(replica, world).find(
    ({ self, pending }) =>
      reached.includes(self.id) && !liars.includes(self.id) && pending.some(({ client }) => client === process),
  );
  const wait = reached.length >= needed && holder && replicaWait(holder);
  if (!wait)
    return { text: `${process} waits for ${needed === 1 ? 'a reply' : `${needed} equal replies`}.`, needs: processes };
  const faulty = [...new Set(liars)];
  return {
    ...wait,
    text: joined([
      wait.text,
      faulty.length > 0 && `${listOf(faulty)} ${faulty.length === 1 ? 'is' : 'are'} not loyal.`,
    ]),
  };
}

function replicaWait(state: Replica): Wait | undefined {
  const { id, processes, quorum } = state.self;
  const { view, executed, checkpoint } = state;
  const primary = primaryOf(processes, view);
  const wait = (text: string, needs = processes): Wait => ({ text: `${id} ${text}.`, needs, via: id });
  if (state.isChanging) {
    const calls = state.viewChanges.filter((one) => one.view === view).length;
    return calls < quorum
      ? wait(`has ${calls} of the ${quorum} calls that view ${view} needs`)
      : wait(`waits for ${primary} to start view ${view}`, [primary]);
  }
  if (executed < checkpoint) return wait(`waits for the requests up to checkpoint ${checkpoint}`);
  const { proposal, prepared, prepares, commits } = slotOf(state, executed + 1);
  if (proposal?.view !== view)
    return state.pending.length === 0 || isPrimary(state)
      ? undefined
      : wait(`waits to hear from ${primary}, the primary, which request is number ${executed + 1}`);
  const isPrepared = prepared?.view === view;
  const votes = isPrepared ? votesFor(proposal, commits) : 1 + votesFor(proposal, prepares);
  return wait(
    `has ${votes} of the ${quorum} ${isPrepared ? 'commit' : 'prepare'} votes that ${commandText(proposal.command)} needs`,
  );
}
