/** Every statement should be answered. An abort that the isolation level prescribes is such an answer. */

import { say } from '#say';
import { diskMeasure, shareOf, tellAnswers, waitingClient } from '../../common/request-words.ts';
import type { Job, ProcessId, RunResult, RunSoFar, Wait, Work, World } from '../../toolkit.ts';
import {
  abridged,
  count,
  countMeasure,
  eventsOfKind,
  harmMeasure,
  inReach,
  operationJobs,
  statesIn,
} from '../../toolkit.ts';
import { statementOf } from '../algorithm/client.ts';
import { obstaclesOf } from '../algorithm/locks.ts';
import { itemText, payloadAt, type Reason, short, statementText, stepsIn } from '../algorithm/messages.ts';
import { dataOf } from '../algorithm/state.ts';
import { database } from '../algorithm/store.ts';
import { lostData } from './outcome.ts';

export function work(_: World, run: RunSoFar): readonly Work[] {
  const { trace } = run;
  const interrupted = new Map(
    eventsOfKind(trace, 'respond').flatMap((id) => {
      const reply = payloadAt('Result', trace, trace.cause(id));
      return reply?.reason === 'disconnected' ? [[`${trace.lanes[trace.lane(id)]} ${trace.at(id)}`, reply.txn]] : [];
    }),
  );
  const jobs = operationJobs(run).map((job): Job => {
    if (job.status !== 'refused') return job;
    const txn = interrupted.get(`${job.process} ${job.until}`);
    return txn === undefined
      ? { ...job, status: 'done' }
      : { ...job, reason: say`${job.process}’s transaction T${txn} was interrupted and rolled back.` };
  });
  const verbs = { done: 'got an answer', refused: 'failed on a lost connection' };
  const wait = 'The wait for one statement';
  return [
    { id: 'statements', jobs, tell: (tally) => tellAnswers(tally, 'statement', verbs), wait },
    transactionWork(run),
  ];
}

const CONFLICTS: readonly (Reason | undefined)[] = ['write-conflict', 'stale-read', 'serialization-failure'];

/** No level prescribes an abort for a conflict if nothing has committed since the transaction began. */
function transactionWork({ trace }: RunSoFar): Work {
  // Numbers repeat after a wipe. The first begin then counts, which blames no abort wrongly.
  const begins = new Map(
    stepsIn('begin', trace)
      .toReversed()
      .map((step) => [step.detail.txn, step]),
  );
  const jobs: Job[] = [];
  let lastCommit = -1;
  for (const { id, at, detail } of stepsIn('decide', trace)) {
    if (detail.outcome === 'commit') lastCommit = id;
    const begin = begins.get(detail.txn);
    if (detail.outcome === 'commit') jobs.push({ process: detail.client, from: at, status: 'done' });
    if (!begin || begin.id < lastCommit || !CONFLICTS.includes(detail.reason)) continue;
    const reason = say`Nobody committed while ${detail.client}’s T${detail.txn} ran.`;
    jobs.push({ process: detail.client, from: begin.at, until: at, status: 'refused', reason });
  }
  return {
    id: 'transactions',
    jobs,
    tell: ({ done, refused }) =>
      refused === 0
        ? say`${shareOf(done, trace.steps('begin').length, 'transaction')} committed.`
        : say`${lastCommit < 0 ? 'Nothing committed: the' : 'The'} database aborted ${count(refused, 'transaction')} without a conflict.`,
    wait: 'The time for one transaction',
  };
}

export function measures(world: World, run: RunSoFar): readonly RunResult[] {
  const commits = stepsIn('decide', run.trace).filter(({ detail }) => detail.outcome === 'commit');
  const data = statesIn(database, world).flatMap(dataOf).map(itemText).join(', ');
  return [
    diskMeasure(lostData(run) !== undefined),
    harmMeasure(
      'dirty-reads',
      'The number of dirty reads',
      stepsIn('read', run.trace).filter(({ detail }) => detail.dirty).length,
    ),
    countMeasure('commits', 'The number of commits', commits.length),
    { name: 'The committed state at the end', text: abridged(data, 60) || 'empty' },
  ];
}

export function waitsFor(who: ProcessId, world: World, { scenario: { processes } }: RunSoFar): Wait | undefined {
  const [store] = statesIn(database, world);
  const request = waitingClient(world, who)?.current;
  if (!store || !request) return undefined;
  const [via] = inReach(world, who, processes);
  const waiter = store.waiting.find(({ client }) => client === who);
  const [lock] = waiter ? obstaclesOf(store, waiter) : [];
  return lock && via
    ? { text: say`${who} waits for the lock on ${short(lock.key)}, held by ${lock.holder}.`, needs: [lock.holder], via }
    : { text: say`${who} waits for the answer to “${statementText(statementOf(request))}”.`, needs: processes };
}
