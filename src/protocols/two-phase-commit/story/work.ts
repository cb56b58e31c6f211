/** What atomic commitment is for, and what each process waits for. Three-phase commit shares most of it. */

import { say, type Words } from '#say';
import { triggerOf, wipedAt } from '../../common/past-events.ts';
import { isDownAtEnd } from '../../common/recent-history.ts';
import { tellAnswers, waitingClient } from '../../common/request-words.ts';
import type { EventId, Job, Measure, ProcessId, RunSoFar, Tally, Trace, Wait, Work, World } from '../../toolkit.ts';
import {
  count,
  countMeasure,
  harmMeasure,
  isOriginal,
  operationJobs,
  stateIn,
  statesIn,
  withStatus,
} from '../../toolkit.ts';
import { coordinator } from '../algorithm/coordinator.ts';
import { type NamedDatabase, votesYes } from '../algorithm/database.ts';
import { lastStep, payloadAt, stepsIn } from '../algorithm/messages.ts';
import { isCoordinator } from '../algorithm/options.ts';
import { type Participant, participant, whenInDoubt } from '../algorithm/participant.ts';
import { type Voting, voteCounts } from '../algorithm/voting.ts';
import { forgottenTransactions, missingVotes, votesAndDecisions } from './history.ts';
import { endings } from './outcome.ts';
import { databasesText, tellDecidedBefore } from './tell-shared.ts';

export function work(world: World, run: RunSoFar): readonly Work[] {
  return workWith(statesIn(participant, world), world, run);
}

/** Locks should end, and transactions should commit. Locks come first, so that an outcome explains blocking. */
export function workWith(databases: readonly NamedDatabase[], world: World, run: RunSoFar): readonly Work[] {
  const blocked = databases.filter(({ id, prepared }) => prepared && withStatus(world, 'crashed', [id]).length === 0);
  const locks: Work = {
    id: 'locks',
    jobs: lockJobs(blocked, run),
    isOngoing: true,
    tell: ({ waiting }) =>
      waiting === 0
        ? 'No running database is blocked.'
        : say`Data are still locked in ${count(blocked.length, 'database')}.`,
    wait: 'The longest time that data are locked',
  };
  const writes: Work = {
    id: 'writes',
    jobs: operationJobs(run).map((job) => ({
      ...job,
      // Lazy, because it searches the trace and few reasons are shown.
      get reason() {
        return job.status === 'refused' ? whyAborted(job, run) : undefined;
      },
    })),
    tell: (tally) => tellUnheardCommits(tally, run) || tellWrites(tally, run),
    wait: 'The wait for one transaction',
  };
  return [locks, writes];
}

/** A write is one transaction, unless the coordinator forgets that one in a crash and the client asks again. */
function tellWrites(tally: Tally, run: RunSoFar): Words {
  const [txn] = forgottenTransactions(run.trace);
  if (txn === undefined) return tellAnswers(tally, 'transaction', { done: 'committed', refused: 'aborted' });
  const fate = endings(run).aborts.includes(txn) ? 'aborted' : 'interrupted';
  const done = `committed, with a retry after transaction ${txn} was ${fate}`;
  return tellAnswers(tally, 'write', { done, refused: 'aborted' });
}

/** A transaction can commit although its client never hears of that. */
function tellUnheardCommits(tally: Tally, run: RunSoFar): Words {
  const { planned, done, refused } = tally;
  if (done + refused === planned) return '';
  const { decisions, aborts } = endings(run);
  const decided = new Set(decisions.filter(({ process }) => !isCoordinator(process)).map(({ detail }) => detail.txn));
  const begun = new Set(stepsIn('begin', run.trace).map(({ detail }) => detail.txn));
  const commits = [...begun].filter((txn) => decided.has(txn) && !aborts.includes(txn)).length;
  if (commits <= done) return '';
  return planned === 1
    ? 'The transaction committed, but got no answer.'
    : say`${tellWrites(tally, run)} In all, ${count(commits, 'transaction')} committed.`;
}

/** One for each transaction, from its first yes to the last decision. Nothing is owed to a database that is down. */
function lockJobs(blocked: readonly NamedDatabase[], run: RunSoFar): readonly Job[] {
  const steps = votesAndDecisions(run);
  const votes = steps.votes.filter(({ detail }) => detail.yes);
  const locks = new Set(votes.map(({ process, detail }) => `${process} ${detail.txn}`));
  const starts = new Map(votes.toReversed().map(({ detail, at }) => [detail.txn, at]));
  const ends = new Map(
    steps.decisions
      .filter(({ process, detail }) => locks.has(`${process} ${detail.txn}`))
      .map(({ detail, at }) => [detail.txn, at]),
  );
  return [...starts].reverse().flatMap(([txn, from]): Job[] => {
    const job = { id: String(txn), from, process: blocked.find(({ prepared }) => prepared?.txn === txn)?.id };
    if (job.process !== undefined) return [{ ...job, status: 'waiting' }];
    return ends.has(txn) ? [{ ...job, status: 'done', until: ends.get(txn) }] : [];
  });
}

function whyAborted({ process: client, from, until = from }: Job, { scenario, trace }: RunSoFar): Words {
  const abort = stepsIn('decide', trace, { since: from, events: trace.countAt(until) }).findLast(
    ({ id, process, detail }) => isCoordinator(process) && detail.outcome === 'abort' && clientOf(id, trace) === client,
  );
  if (abort === undefined) return '';
  const { id, process } = abort;
  const { txn } = abort.detail;
  const trigger = triggerOf(trace, id);
  if (trigger?.kind === 'receive') {
    const vote = payloadAt('Vote', trace, trigger.id);
    if (vote === undefined) return say`${process} crashed during transaction ${txn}.`;
    if (vote.yes) return say`${process} aborted when ${trigger.from} voted yes on transaction ${vote.txn}.`;
    return say`${trigger.from} voted no on transaction ${vote.txn}${tellLock(trigger.from, vote.txn, { scenario, trace })}.`;
  }
  const past = trace.prefix(id);
  const missing = missingVotes(process, txn, { scenario, trace: past });
  if (missing.length === 0) return say`Transaction ${txn} timed out, although every vote had arrived.`;
  const areDown = missing.every((one) => isDownAtEnd(past, one));
  const down = areDown ? say`, which ${missing.length === 1 ? 'was' : 'were'} down` : '';
  return say`Transaction ${txn} timed out without a vote from ${databasesText(missing)}${down}.`;
}

/** Names the earlier transaction that the database was still in doubt about when it voted no. */
function tellLock(process: ProcessId, txn: number, run: RunSoFar): Words {
  const { scenario, trace } = run;
  // Otherwise it may have forgotten its yes.
  const mayBeLocked = isOriginal(scenario) && wipedAt(run, process) < 0;
  const no = lastStep('vote', trace, (one) => one.process === process && one.detail.txn === txn);
  const past = trace.prefix(no?.id ?? 0);
  const yes = lastStep('vote', past, (one) => one.process === process && one.detail.yes)?.detail.txn;
  if (yes === undefined || yes === txn) return '';
  const end = lastStep('decide', past, (one) => one.process === process && one.detail.txn === yes);
  return end || !mayBeLocked ? '' : say`, because transaction ${yes} still locked its data`;
}

/** The coordinator replies in the step in which it decides. */
function clientOf(decision: EventId, trace: Trace): ProcessId | undefined {
  for (let id = trace.next('send', decision); id < trace.length; id = trace.next('send', id + 1))
    if (trace.word(id) === 'Reply') return trace.lanes[trace.to(id)];
  return undefined;
}

export function measures(_: World, run: RunSoFar): readonly Measure[] {
  const { commits, splits } = endings(run);
  return [
    harmMeasure('split-decisions', 'The number of split decisions', splits.length),
    countMeasure('commits', 'The number of committed transactions', commits.length),
  ];
}

export function waitsFor(who: ProcessId, world: World, run: RunSoFar): Wait | undefined {
  const database = stateIn(participant, world, who);
  const ignoring = database && tellDecidedBefore(database);
  if (ignoring) return { text: ignoring };
  if (database?.prepared)
    return {
      text: say`${who} voted yes on transaction ${database.prepared.txn}, so it must wait for the decision.`,
      assumes: [votesYes, whenInDoubt],
      plain: say`${who} voted yes on transaction ${database.prepared.txn}, and is still in doubt.`,
      needs: informants(database, world),
    };
  const state = stateIn(coordinator, world, who);
  if (state === undefined) return waitOfClient(who, world, run);
  const open = state.unconfirmed.find(({ by }) => by.length > 0);
  return (
    waitForVotes(who, state) ??
    (open && {
      text: say`${who} waits for ${databasesText(open.by)} to confirm the commit of transaction ${open.txn}.`,
      needs: open.by,
    })
  );
}

/** The processes that it asks, without those that are in the same doubt. */
function informants({ coordinator, others, options, prepared }: Participant, world: World): readonly ProcessId[] {
  const peers = options.termination === 'cooperative' ? others : [];
  return [coordinator, ...peers.filter((id) => stateIn(participant, world, id)?.prepared?.txn !== prepared?.txn)];
}

export function waitForVotes(who: ProcessId, { current, participants, yes }: Voting): Wait | undefined {
  const needs = participants.filter((id) => !yes.includes(id));
  if (current === null) return undefined;
  const plain = say`${who} has not decided transaction ${current.txn}.`;
  if (needs.length === 0) return { text: plain };
  const text = say`${who} waits for a vote on transaction ${current.txn} from ${databasesText(needs)}.`;
  return { text, needs, assumes: [voteCounts], plain };
}

export function waitOfClient(who: ProcessId, world: World, { scenario }: RunSoFar): Wait | undefined {
  const needs = scenario.processes.filter(isCoordinator);
  return waitingClient(world, who) && { text: say`${who} waits for the coordinator.`, needs };
}
