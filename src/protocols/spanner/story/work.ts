/** What the bank is for, and what each process waits for. */
import { say } from '#say';
import { tellAnswers } from '../../common/request-words.ts';
import { isInCharge } from '../../raft/algorithm/embedded.ts';
import type { Job, ProcessId, RunResult, RunSoFar, Trace, Wait, Work, World } from '../../toolkit.ts';
import { countMeasure, harmMeasure, inReach, operationJobs, stateIn } from '../../toolkit.ts';
import { ACCOUNTS, type Account, accountOf, GROUPS, otherThan } from '../algorithm/accounts.ts';
import { awaitedBy, client } from '../algorithm/client.ts';
import { hasPassed } from '../algorithm/commit.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { blockerOf, canRead } from '../algorithm/reads.ts';
import { phaseIn, server } from '../algorithm/server.ts';
import { leaderOf } from './history.ts';
import { staleAudits } from './outcome.ts';

export function work(_: World, run: RunSoFar): readonly Work[] {
  const jobs = operationJobs(run);
  const operations = ['transfer', 'audit'].map(
    (id): Work => ({
      id,
      jobs: jobs.filter(({ input }) => input.op === id),
      tell: (tally) => tellAnswers(tally, id),
      wait: `The wait for ${id === 'audit' ? 'an' : 'a'} ${id}`,
    }),
  );
  const unlocking: Work = {
    id: 'unlock',
    jobs: ACCOUNTS.flatMap((account) => preparedJobs(run.trace, account)),
    isOngoing: true,
    tell: ({ done, planned }) =>
      done === planned ? 'No prepared transfer is left.' : 'A prepared transfer still locks an account.',
    wait: 'The longest lock of a prepared transfer',
  };
  return [...operations, unlocking];
}

/** A job lasts from a group's vote until a leader finishes the transfer, or finds it finished. */
function preparedJobs(trace: Trace, account: Account): readonly Job[] {
  const ends = [...stepsIn('finish', trace), ...stepsIn('take-over', trace).filter(({ detail }) => !detail.resumes)];
  const events = [
    ...stepsIn('prepared', trace).map((one) => ({ ...one, isEnd: false })),
    ...ends.map((one) => ({ ...one, isEnd: true })),
  ];
  const process = leaderOf(trace, account);
  const jobs: Job[] = [];
  let from: number | undefined;
  for (const { at, isEnd } of events.filter((one) => accountOf(one.process) === account).sort((a, b) => a.id - b.id)) {
    if (isEnd && from !== undefined) jobs.push({ process, from, until: at, status: 'done' });
    from = isEnd ? undefined : (from ?? at);
  }
  return from === undefined ? jobs : [...jobs, { process, from, status: 'waiting' }];
}

export function measures(_: World, { trace }: RunSoFar): readonly RunResult[] {
  const retries = stepsIn('begin-transfer', trace).filter(({ detail }) => detail.isRetry);
  return [
    harmMeasure('stale-audits', 'The number of audits that miss a finished transfer', staleAudits(trace)),
    countMeasure('restarts', 'The number of restarted transfers', retries.length),
    ...ACCOUNTS.map((account) => ({ name: `The last leader of ${account}’s group`, text: leaderOf(trace, account) })),
  ];
}

export function waitsFor(who: ProcessId, world: World, { trace }: RunSoFar): Wait | undefined {
  const state = stateIn(client, world, who);
  if (state === undefined) return waitOfGroup(accountOf(who), world, trace) ?? waitOfLeader(who, world, trace);
  const [account] = awaitedBy(state);
  if (account === undefined || world.processes.find(({ id }) => id === who)?.snapshot.value === 'idle')
    return undefined;
  const via = leaderOf(trace, account);
  const leader = stateIn(server, world, via);
  const read = leader?.reads.find((audit) => audit.client === who);
  const outage = waitOfGroup(account, world, trace);
  if (outage) return outage;
  if (leader && read && blockerOf(leader, read) === null)
    return {
      text: say`The audit’s timestamp, ${read.timestamp}, is beyond the lease of ${via}.`,
      assumes: [canRead],
      plain: say`${via} holds the audit’s read back.`,
    };
  const isKnown = [read, leader?.lock?.transfer, ...(leader?.waiting ?? [])].some((one) => one?.client === who);
  const cause = isKnown && inReach(world, who, [via]).length > 0 ? waitOfLeader(via, world, trace) : undefined;
  return cause ? { via, ...cause } : { text: say`${who} waits for an answer from ${via}.`, needs: [via] };
}

function waitOfGroup(account: Account, world: World, trace: Trace): Wait | undefined {
  const needs = GROUPS[account];
  const via = leaderOf(trace, account);
  const leader = stateIn(server, world, via);
  const reached = inReach(world, via, needs);
  if (!leader || !isInCharge(leader.member) || !reached.includes(via) || reached.length < 2)
    return { text: say`${account}’s group needs a leader with a majority, 2 of its 3 servers.`, needs, via };
  return undefined;
}

function waitOfLeader(who: ProcessId, world: World, trace: Trace): Wait | undefined {
  const lock = stateIn(server, world, who)?.lock;
  if (!lock || phaseIn(world, who) === undefined) return undefined;
  const account = accountOf(who);
  const other = otherThan(account);
  const holder = lock.transfer.client;
  const needs = waitOfGroup(other, world, trace)?.needs ?? [leaderOf(trace, other)];
  switch (phaseIn(world, who)) {
    case 'locked':
      return { text: say`${who} holds its lock for ${holder}, and waits for the new balance.`, needs: [holder] };
    case 'prepared':
      return { text: say`${who} is prepared, and waits for the decision of ${other}’s group.`, needs };
    case 'collecting':
      return { text: say`${who} waits for the vote of ${other}’s group.`, needs };
    case 'commit wait':
      return {
        text: say`${who} waits until its clock says that timestamp ${lock.timestamp} is surely past.`,
        assumes: [hasPassed],
        plain: say`${who} has not ended its commit wait.`,
      };
    default:
      return { text: say`${who} waits until a majority of its group has stored its record.`, needs: GROUPS[account] };
  }
}
