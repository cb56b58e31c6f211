/** Two-phase commit between the leaders of two groups (Spanner §4.2.1). */
import { andThen, type Micros, type WithReading } from '../../../core/sim/define.ts';
import { raftOf } from '../../raft/algorithm/embedded.ts';
import { uncommitted } from '../../raft/algorithm/record-log.ts';
import { GROUPS } from './accounts.ts';
import { applyRecord, type LogRecord, newestIn, outcomeOf, versionAt } from './ledger.ts';
import { lockOf } from './locks.ts';
import { idOf, type Of, send, step, type Transfer } from './messages.ts';
import { announce, holds, log, type Next, type Server } from './replica.ts';
import { latest, untilPast } from './timestamps.ts';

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

/** The timestamp is at least the prepare's, and above both TT.now().latest at the request and all earlier ones. */
export function commit(state: Server, now: WithReading): Next {
  const { transfer, balance = 0, arrival = 0, vote } = lockOf(state);
  const timestamp = Math.max(vote ?? 0, arrival + 1, state.highest + 1);
  const record: LogRecord = { type: 'commit', transfer, balance, timestamp };
  const ledger = state.flaws.includes('unreplicated-decision') ? applyRecord(state.ledger, record) : state.ledger;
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

/** §4.1.2: nobody may see a commit until TT.after(timestamp). Its replication goes on meanwhile. */
export function remainingWait(state: Server, now: WithReading): Micros {
  return state.flaws.includes('no-commit-wait') ? 0 : untilPast(state.lock?.timestamp ?? 0, state, now);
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
