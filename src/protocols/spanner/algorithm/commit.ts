/** Two-phase commit between the leaders of two groups (Spanner §4.2.1). */

import { raftOf } from '../../raft/algorithm/embedded.ts';
import { uncommitted } from '../../raft/algorithm/record-log.ts';
import { andThen, type Micros, MS, type WithReading } from '../../toolkit.ts';
import { GROUPS } from './accounts.ts';
import { applyRecord, type LogRecord, newestIn, outcomeOf, versionAt } from './ledger.ts';
import { lockOf } from './locks.ts';
import { idOf, type Of, send, step, type Transfer } from './messages.ts';
import { PAPER } from './options.ts';
import { announce, holds, log, type Next, type Server } from './replica.ts';
import { bounded, earliest, latest, rule, untilPast } from './timestamps.ts';

/** A transfer that lost its lock and got it back may have read an old version. */
export function mayWrite(state: Server, { payload }: Of<'Commit'>): boolean {
  return holds(state, payload.transfer) && payload.read === newestIn(state.ledger).timestamp;
}

/** The participant's timestamp is above all that it has used. */
export function prepare(state: Server, event: Of<'Commit'>): Next {
  const { transfer, balance, peer } = event.payload;
  const write = { transfer, balance, timestamp: Math.max(state.highest + 1, latest(state, event)) };
  return andThen<Server>(
    [{ ...state, peer, lock: write, highest: write.timestamp }, [step('prepare', write)]],
    (next) => log(next, { type: 'prepare', ...write }, event),
  );
}

export function vote(state: Server): Next {
  const { transfer, timestamp = null } = lockOf(state);
  return [state, [step('prepared', { transfer }), send(state.peer, 'Vote', { transfer, timestamp })]];
}

export function voteAgain(state: Server): Next {
  const { transfer, timestamp = null } = lockOf(state);
  const votes = GROUPS[transfer.payer].map((to) => send(to, 'Vote', { transfer, timestamp }));
  return [state, [step('ask-again', { silent: [transfer.payer] }), ...votes]];
}

/** The coordinator skips the prepare phase. */
export function coordinate(state: Server, event: Of<'Commit'>): Next {
  const { balance, peer } = event.payload;
  return [{ ...state, peer, lock: { ...lockOf(state), balance, arrival: latest(state, event) } }, []];
}

export function noteVote(state: Server, { from, payload }: Of<'Vote'>): Next {
  return [{ ...state, peer: from, lock: { ...lockOf(state), vote: payload.timestamp } }, []];
}

export const commitTimestamp = rule('commit-timestamp', {
  says: 'The commit timestamp is at least the prepare timestamp, and after the request’s latest possible arrival.',
  source: `${PAPER}, §4.2.1`,
  facts: ['prepared', 'arrival'],
  gives: 'number',
  is: 'max(prepared, arrival + 1)',
});

export const waitsForCopies = rule('waits-for-copies', {
  says: 'It reports the commit only after a majority of its group has stored it.',
  source: `${PAPER}, §4.2.1`,
  is: 'true',
});

export function commit(state: Server, now: WithReading): Next {
  const { transfer, balance = 0, arrival = 0, vote } = lockOf(state);
  const timestamp = Math.max(bounded(commitTimestamp(state, { prepared: vote ?? 0, arrival })), state.highest + 1);
  const record: LogRecord = { type: 'commit', transfer, balance, timestamp };
  const ledger = waitsForCopies(state) ? state.ledger : applyRecord(state.ledger, record);
  const [next, copies] = log({ ...state, ledger, lock: record, highest: timestamp }, record, now);
  return [next, [step('decide', { transfer, timestamp, outcome: 'commit', reason: 'prepared' }), ...copies]];
}

/** An abort is logged too: a leader that has been replaced must not decide alone. */
export function abort(state: Server, transfer: Transfer, reason: 'timeout' | 'lock lost', now: WithReading): Next {
  const isLogged = uncommitted<LogRecord>(state.member).some(
    ({ record }) => record.type === 'abort' && idOf(record.transfer) === idOf(transfer),
  );
  if (isLogged) return [state, []];
  const [next, copies] = log(state, { type: 'abort', transfer }, now);
  return [next, [step('decide', { transfer, timestamp: null, outcome: 'abort', reason }), ...copies]];
}

/** A transfer without the lock is either over, or cannot commit. */
export function answerWithoutLock(state: Server, event: Of<'Commit' | 'Vote'>): Next {
  const { transfer } = event.payload;
  if (outcomeOf(state.ledger, transfer) !== undefined) return [state, announce(state, transfer, [event.from])];
  const peer = event.type === 'Vote' ? event.from : event.payload.peer;
  if (transfer.payer === state.account) return abort({ ...state, peer }, transfer, 'lock lost', event);
  return [state, [send(peer, 'Vote', { transfer, timestamp: null })]];
}

/** The commit's replication goes on meanwhile. */
export const hasPassed = rule('has-passed', {
  says: 'Commit wait: it reports the commit only when its timestamp is surely in the past.',
  source: `${PAPER}, §4.1.2`,
  facts: ['earliest', 'commit'],
  is: 'earliest > commit',
});

export function isWaitOver(state: Server, now: WithReading): boolean {
  return hasPassed(state, { earliest: earliest(state, now), commit: state.lock?.timestamp ?? 0 });
}

/** A long commit wait reads the clock this often, because the clock may be corrected. */
const CLOCK_CHECK = 1000 * MS;

export function remainingWait(state: Server, now: WithReading): Micros {
  if (isWaitOver(state, now)) return 0;
  // A changed rule may refuse although no time is left.
  return Math.min(untilPast(state.lock?.timestamp ?? 0, state, now) || CLOCK_CHECK, CLOCK_CHECK);
}

/** The participant logs the outcome, with the coordinator's timestamp. */
export function logOutcome(state: Server, event: Of<'Decision'>): Next {
  const { transfer, timestamp } = event.payload;
  const { balance } = lockOf(state);
  if (timestamp === null || balance === undefined) return log(state, { type: 'abort', transfer }, event);
  const highest = Math.max(state.highest, timestamp);
  return log({ ...state, highest }, { type: 'commit', transfer, balance, timestamp }, event);
}

export function finish(state: Server): Next {
  const { ledger, member } = state;
  const { transfer } = lockOf(state);
  const version = outcomeOf(ledger, transfer) === null ? null : newestIn(ledger);
  const before = versionAt(ledger, (version?.timestamp ?? Infinity) - 1);
  const finished = step('finish', { transfer, version, before, term: raftOf(member).term });
  return [{ ...state, lock: null }, [finished, ...announce(state, transfer)]];
}
