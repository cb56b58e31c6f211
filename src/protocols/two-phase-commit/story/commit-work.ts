/** The work, the measures and the outcome that two- and three-phase commit share. */

import { count, listOf, timeText } from '../../../core/base/words.ts';
import {
  type EventId,
  type Job,
  type Measure,
  type OutcomeTelling,
  operationJobs,
  type ProcessId,
  type RunSoFar,
  type Trace,
  type Wait,
  type Work,
  type World,
  withStatus,
} from '../../../core/sim/define.ts';
import { isDownAtEnd, triggerOf } from '../../common/past-events.ts';
import { damageCount, tellAnswers, waitingClient } from '../../common/request-words.ts';

import type { NamedDatabase } from '../algorithm/database.ts';
import { payloadAt, type Resolution, stepsIn } from '../algorithm/messages.ts';
import { isCoordinator } from '../algorithm/options.ts';
import type { Voting } from '../algorithm/voting.ts';
import { missingVotes, stepsOf, votesAndDecisions } from './history.ts';
import { databasesText } from './tell-shared.ts';

type Databases = readonly NamedDatabase[];

/** Locks should end, and transactions should commit. Locks come first, so that an outcome explains blocking. */
export function workWith(databases: Databases, world: World, run: RunSoFar): readonly Work[] {
  const writes = operationJobs(run).map(
    (job): Job => ({
      ...job,
      // Lazy, because it searches the trace and few reasons are shown.
      get reason() {
        return job.status === 'refused' ? whyAborted(job, databases, run) : undefined;
      },
    }),
  );
  const blocked = databases.filter(({ id, prepared }) => prepared && withStatus(world, 'crashed', [id]).length === 0);
  return [
    {
      id: 'locks',
      jobs: lockJobs(databases, world, run),
      isOngoing: true,
      tell: ({ waiting }) =>
        waiting === 0
          ? 'No running database is blocked.'
          : `Data are still locked in ${count(blocked.length, 'database')}.`,
      wait: 'The longest time that data are locked',
    },
    {
      id: 'writes',
      jobs: writes,
      tell: (tally) => tellAnswers(tally, 'transaction', { done: 'committed', refused: 'aborted' }),
      wait: 'The wait for one transaction',
    },
  ];
}

/** One for each transaction, from its first yes to the last decision. Nothing is owed to a database that is down. */
function lockJobs(databases: Databases, world: World, run: RunSoFar): readonly Job[] {
  const steps = votesAndDecisions(run);
  const votes = steps.votes.filter(({ detail }) => detail.yes);
  const locks = new Set(votes.map(({ process, detail }) => `${process} ${detail.txn}`));
  const starts = new Map(votes.toReversed().map(({ detail, at }) => [detail.txn, at]));
  const ends = new Map(
    steps.decisions
      .filter(({ process, detail }) => locks.has(`${process} ${detail.txn}`))
      .map(({ detail, at }) => [detail.txn, at]),
  );
  const living = databases.filter(({ id }) => withStatus(world, 'crashed', [id]).length === 0);
  return [...starts].reverse().flatMap(([txn, from]): Job[] => {
    const job = { id: String(txn), from, process: living.find(({ prepared }) => prepared?.txn === txn)?.id };
    if (job.process !== undefined) return [{ ...job, status: 'waiting' }];
    return ends.has(txn) ? [{ ...job, status: 'done', until: ends.get(txn) }] : [];
  });
}

function whyAborted(
  { process: client, from, until = from }: Job,
  databases: Databases,
  { scenario, trace }: RunSoFar,
): string {
  const abort = stepsIn('decide', trace, { since: from, events: trace.countAt(until) }).findLast(
    ({ id, process, detail }) => isCoordinator(process) && detail.outcome === 'abort' && clientOf(id, trace) === client,
  );
  if (abort === undefined) return '';
  const {
    id,
    process,
    detail: { txn },
  } = abort;
  const past = { scenario, trace: trace.prefix(id) };
  const trigger = triggerOf(trace, id);
  if (trigger?.kind !== 'receive') {
    const missing = missingVotes(process, txn, past);
    if (missing.length === 0) return `Transaction ${txn} timed out, although every vote had arrived.`;
    const down = missing.every((one) => isDownAtEnd(past.trace, one))
      ? `, which ${missing.length === 1 ? 'was' : 'were'} down`
      : '';
    return `Transaction ${txn} timed out without a vote from ${databasesText(missing)}${down}.`;
  }
  if (trigger.type !== 'Vote')
    return `${process} crashed during transaction ${txn}${trigger.type === 'Decision' ? `, and later learned of the abort from ${trigger.from}` : ', and so did every database'}.`;
  const vote = payloadAt('Vote', trace, trigger.id);
  if (vote && (vote.yes || vote.txn !== txn))
    return `${process} aborted transaction ${txn} when ${trigger.from} voted ${vote.yes ? 'yes' : 'no'} on transaction ${vote.txn}.`;
  // A database that is set to agree refuses a new transaction only while it holds a lock.
  const wasLocked =
    databases.some((one) => one.id === trigger.from && one.options.vote === 'yes' && !('votes-yes' in one.rules)) &&
    stepsOf(txn, past).votes.some((one) => one.process === trigger.from && !one.detail.yes);
  return `${trigger.from} voted no on transaction ${txn}${wasLocked ? ': another one still locked its data' : ''}.`;
}

/** The coordinator replies in the step in which it decides. */
function clientOf(decision: EventId, trace: Trace): ProcessId | undefined {
  for (let id = trace.next('send', decision); id < trace.length; id = trace.next('send', id + 1))
    if (trace.word(id) === 'Reply') return trace.lanes[trace.to(id)];
  return undefined;
}

function endings(run: RunSoFar) {
  const { decisions } = votesAndDecisions(run);
  const ended = (outcome: Resolution) =>
    new Set(decisions.filter(({ detail }) => detail.outcome === outcome).map(({ detail }) => detail.txn));
  const commits = [...ended('commit')];
  const aborts = ended('abort');
  return { decisions, commits, aborts: [...aborts], splits: commits.filter((txn) => aborts.has(txn)) };
}

export function measures(_: World, { scenario, trace }: RunSoFar): readonly Measure[] {
  const { decisions, commits, splits } = endings({ scenario, trace });
  const committers = decisions
    .filter(({ detail }) => detail.txn === splits[0] && detail.outcome === 'commit')
    .map(({ process }) => process);
  return [
    damageCount('split decisions', splits.length),
    splits.length > 0
      ? { name: `The side that commits transaction ${splits[0]}`, text: listOf(committers.sort()) }
      : { name: 'The number of committed transactions', text: String(commits.length) },
    {
      name: 'The number of answers that clients get',
      text: String(trace.operations.filter(({ status }) => status !== 'unknown').length),
    },
    {
      name: 'The time of the last decision',
      text: decisions.length === 0 ? 'none' : timeText(decisions.at(-1)?.at ?? 0, 2),
    },
  ];
}

/** For each database, the first committed transaction that it knows nothing of. */
export function lostCommits(databases: Databases, trace: Trace): readonly (Job & { readonly reason: string })[] {
  const commits = stepsIn('decide', trace).filter(({ detail }) => detail.outcome === 'commit');
  return databases.flatMap(({ id, prepared, decided }) => {
    const lost = commits.find(({ detail: { txn } }) => prepared?.txn !== txn && decided.get(String(txn)) === undefined);
    if (lost === undefined) return [];
    const reason = `Transaction ${lost.detail.txn} was committed, but ${id} has no record of it.`;
    return [{ process: id, from: lost.at, status: 'abandoned', reason }];
  });
}

export function outcomeWith(databases: Databases, { scenario, trace }: RunSoFar): OutcomeTelling {
  const { decisions, commits, aborts, splits } = endings({ scenario, trace });
  const reused = stepsIn('begin', trace).find(({ detail }, index) => detail.txn <= index);
  if (reused !== undefined)
    return {
      result: 'harm',
      text: `${reused.process} lost its disk, and gave the number ${reused.detail.txn} to a second transaction.`,
    };
  if (splits.length > 0)
    return {
      result: 'harm',
      text: `Transaction ${splits[0]} was committed by some and aborted by others. It is not atomic.`,
    };
  const [lost] = lostCommits(databases, trace);
  if (lost !== undefined) return { result: 'harm', text: lost.reason };
  if (decisions.length === 0)
    return { result: 'open', text: 'No transaction has been decided.', safe: 'Nothing is decided.' };
  const ends = listOf([
    ...(commits.length > 0 ? [`${count(commits.length, 'transaction')} committed`] : []),
    ...(aborts.length > 0 ? [`${count(aborts.length, 'transaction')} aborted`] : []),
  ]);
  const locked = databases.filter(({ prepared }) => prepared !== null).map(({ id }) => id);
  const rest =
    locked.length === 0 ? 'and no data stay locked' : `but a decision has not reached ${databasesText(locked)}`;
  const last = decisions.at(-1)?.detail;
  const deciders = decisions.filter(({ detail }) => detail.txn === last?.txn).map(({ process }) => process);
  const alone = `${databasesText([...new Set(deciders)].sort())} ${last?.outcome === 'commit' ? 'committed' : 'aborted'}${last?.txn === 1 ? '' : ` transaction ${last?.txn}`} without the coordinator.`;
  const isAlone = !deciders.some(isCoordinator) && scenario.protocol === 'three-phase-commit';
  return {
    result: 'fine',
    text: `${ends}. No database decided otherwise, ${rest}.`,
    safe: isAlone ? alone : 'No two databases disagree.',
  };
}

export function waitForVotes(who: ProcessId, { current, participants, yes }: Voting): Wait | undefined {
  const needs = participants.filter((id) => !yes.includes(id));
  return current === null
    ? undefined
    : { text: `${who} waits for a vote on transaction ${current.txn} from ${databasesText(needs)}.`, needs };
}

export function waitOfClient(who: ProcessId, world: World, { scenario }: RunSoFar): Wait | undefined {
  const needs = scenario.processes.filter(isCoordinator);
  return waitingClient(world, who) && { text: `${who} waits for the coordinator.`, needs };
}
