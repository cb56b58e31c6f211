/** What the replicas are for, and what they and their clients wait for. */

import { say, type Words } from '#say';
import { outageJobs } from '../../common/outages.ts';
import { clientIn, currentOperation } from '../../common/retries.ts';
import type { ProcessId, RunResult, RunSoFar, Wait, Work, World } from '../../toolkit.ts';
import { count, countMeasure, fewest, harmMeasure, inReach, operationWork, stateIn, statesIn } from '../../toolkit.ts';
import { FAKE, liarsAt } from '../algorithm/lies.ts';
import { commandText, lastSent, stepsIn } from '../algorithm/messages.ts';
import { isCommitted, isPrepared, votesFor } from '../algorithm/phases.ts';
import { primaryOf, quorumOf } from '../algorithm/quorums.ts';
import { replica } from '../algorithm/replica.ts';
import { isPrimary, type Replica, slotOf } from '../algorithm/state.ts';
import { hasEnoughCalls } from '../algorithm/view-change.ts';
import { disputedNumbers, tellExcess, upToDate } from './outcome.ts';

/** Without a quorum the service is out, even if no client asks. */
export function work(world: World, run: RunSoFar): readonly Work[] {
  const quorum = Math.min(...statesIn(replica, world).map(({ self }) => quorumOf(self)));
  const service: Work = {
    id: 'quorum',
    isOngoing: true,
    jobs: outageJobs(run, ['role'], undefined, ({ running, reach }) =>
      running.some((id) => reach(id).length >= quorum),
    ),
    tell: ({ waiting }) =>
      waiting > 0 ? say`No quorum of ${count(quorum, 'replica')} is in touch.` : 'The replicas had a quorum.',
    wait: 'The longest time without a quorum',
  };
  return [...operationWork(run), service];
}

export function measures(world: World, run: RunSoFar): readonly RunResult[] {
  const { scenario, trace } = run;
  const view = Math.max(0, ...stepsIn('new-view', trace).map(({ detail }) => detail.view));
  return [
    harmMeasure(
      'disagreements',
      'The number of places where loyal replicas disagree',
      disputedNumbers(world, run).length,
    ),
    harmMeasure(
      'forged-results',
      'The number of made-up results that clients accept',
      trace.operations.filter(({ result }) => result === FAKE).length,
    ),
    { name: 'The last primary', text: `${primaryOf(scenario.processes, view)} (view ${view})` },
    countMeasure('up-to-date', 'The number of loyal replicas that are up to date', upToDate(world, run)),
  ];
}

export function waitsFor(process: ProcessId, world: World, run: RunSoFar): Wait | undefined {
  const wait = waitOf(process, world, run);
  const excess = tellExcess(world, run.scenario);
  return wait && excess ? { ...wait, text: say`${excess}. ${wait.text}` } : wait;
}

function waitOf(process: ProcessId, world: World, { scenario, trace }: RunSoFar): Wait | undefined {
  const state = stateIn(replica, world, process);
  if (state !== undefined) return replicaWait(state);
  if (currentOperation(world, process) === undefined) return undefined;
  const reached = inReach(world, process, scenario.processes);
  const liars = liarsAt(scenario, world.at);
  const holder = statesIn(replica, world).find(
    ({ self, pending }) =>
      reached.includes(self.id) && !liars.includes(self.id) && pending.some(({ client }) => client === process),
  );
  const wait = holder && replicaWait(holder);
  const client = clientIn(world, process);
  const asked = client?.tries === 1 ? lastSent('Request', trace, ({ from }) => from === process)?.to : undefined;
  if (holder === undefined && asked !== undefined && !reached.includes(asked))
    return {
      text: say`${process} has asked only ${asked} so far. It asks all replicas only after a timeout.`,
      needs: [asked],
    };
  return wait ?? { text: say`${process} waits for enough equal replies.`, needs: scenario.processes };
}

function replicaWait(state: Replica): Wait | undefined {
  const { self } = state;
  const { id, processes } = self;
  const { view, executed, checkpoint } = state;
  const primary = primaryOf(processes, view);
  const wait = (text: Words, needs = processes): Wait => ({ text: say`${id} ${text}.`, needs, via: id });
  const has = (votes: number, what: Words, isEnough: (count: number) => boolean) => {
    const needed = fewest(processes.length, isEnough);
    return votes < needed && needed <= processes.length
      ? wait(say`has ${votes} of the ${needed} ${what} needs`)
      : undefined;
  };
  if (state.isChanging) {
    const calls = state.viewChanges.filter((one) => one.view === view).length;
    return (
      has(calls, say`calls that view ${view}`, (calls) => hasEnoughCalls(self, { calls })) ??
      wait(say`waits for ${primary} to start view ${view}`, [primary])
    );
  }
  if (executed < checkpoint) return wait(say`waits for the requests up to checkpoint ${checkpoint}`);
  const { proposal, prepared, prepares, commits } = slotOf(state, executed + 1);
  if (proposal?.view !== view)
    return state.pending.length === 0 || isPrimary(state)
      ? undefined
      : wait(say`waits to hear from ${primary}, the primary, which request is number ${executed + 1}`);
  const votes = say`votes that ${commandText(proposal.command)}`;
  return prepared?.view === view
    ? has(votesFor(proposal, commits), say`commit ${votes}`, (commits) => isCommitted(self, { commits }))
    : has(1 + votesFor(proposal, prepares), say`prepare ${votes}`, (prepares) => isPrepared(self, { prepares }));
}
