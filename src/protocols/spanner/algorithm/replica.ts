/** A server as a member of its group: the log, the leader's lease, and a change of leader. */

import {
  isInCharge,
  type Member,
  type MemberStorage,
  type RaftMessage,
  type RaftTimer,
  raftOf,
} from '../../raft/algorithm/embedded.ts';
import {
  appendRecord,
  committedBetween,
  replicate,
  startWithElection,
  uncommitted,
} from '../../raft/algorithm/record-log.ts';
import type { Effect, ProcessId, Reaction, WithReading } from '../../toolkit.ts';
import { type Account, accountOf, GROUPS, otherThan } from './accounts.ts';
import { applyRecord, type Ledger, type LogRecord, newestIn, openLedger, outcomeOf } from './ledger.ts';
import { type Audit, idOf, send, step, type Transfer } from './messages.ts';
import type { Settings, SpannerInput } from './options.ts';
import { latest } from './timestamps.ts';

/** Spanner's leases last 10 s. This one ends about when a silent leader is replaced. */
const LEASE_MS = 200;

export interface Lock {
  readonly transfer: Transfer;
  /** The new balance, once the client has sent it. */
  readonly balance?: number;
  /** At the coordinator: TT.now().latest when the client's commit arrived, and the other group's vote. */
  readonly arrival?: number;
  readonly vote?: number | null;
  /** The prepare or commit timestamp that this group has assigned. */
  readonly timestamp?: number;
}

export interface Server extends Settings {
  readonly account: Account;
  readonly member: Member;
  /** The effects of starting Raft, until the chart has carried them out. */
  readonly opening: readonly Effect[];
  readonly ledger: Ledger;
  /** The remaining fields are only in a leader's memory. Each client has at most one place in a list. */
  readonly lock: Lock | null;
  /** Oldest first. */
  readonly waiting: readonly Transfer[];
  readonly reads: readonly Audit[];
  /** The highest timestamp in use: the paper's s_max. */
  readonly highest: number;
  /** The other group's leader, as far as known. */
  readonly peer: ProcessId;
}

export type Next = Reaction<Server>;

export function createServer(input: SpannerInput<MemberStorage>): Server {
  const { id, options, rules, stable } = input;
  const account = accountOf(id);
  const { electionTimeout } = input.options;
  const [member, opening] = startWithElection(input, GROUPS[account], stable, { electionTimeout });
  const ledger = openLedger(account === 'Alice' ? options.alice : options.bob);
  const [peer] = GROUPS[otherThan(account)];
  return { id, options, rules, account, member, opening, ledger, lock: null, waiting: [], reads: [], highest: 0, peer };
}

export function passToRaft(state: Server, event: RaftMessage | RaftTimer): Next {
  const [member, effects] = replicate(state.member, event);
  const records = committedBetween<LogRecord>(state.member, member).map(({ record }) => record);
  const next = { ...state, member, ledger: records.reduce(applyRecord, state.ledger) };
  const wasInCharge = isInCharge(state.member);
  if (wasInCharge ? !isInCharge(member) : !mayLead(next))
    return [{ ...next, lock: null, waiting: [], reads: [] }, effects];
  const aborted = records.flatMap((record) => (wasInCharge && record.type === 'abort' ? [record.transfer] : []));
  // The holder of the lock hears its outcome when the lock is released.
  return [
    next,
    [...effects, ...aborted.flatMap((transfer) => (holds(next, transfer) ? [] : announce(next, transfer)))],
  ];
}

/** During an election a server keeps requests, in case it wins. */
export function mayLead({ id, member }: Server): boolean {
  return (raftOf(member).leader ?? id) === id;
}

export function holds({ lock }: Server, transfer: Transfer): boolean {
  return lock !== null && idOf(lock.transfer) === idOf(transfer);
}

export function log(state: Server, record: LogRecord, now: WithReading): Next {
  const [member, effects] = appendRecord(state.member, record, now);
  return [{ ...state, member }, effects];
}

/** Only the coordinator reports an outcome. */
export function announce(state: Server, transfer: Transfer, to = [transfer.client, state.peer]): readonly Effect[] {
  const timestamp = outcomeOf(state.ledger, transfer);
  if (transfer.payer !== state.account || timestamp === undefined) return [];
  return to.map((one) => send(one, 'Decision', { transfer, timestamp }));
}

/** A new leader resumes a prepared transfer, or its group's last decision, whose commit wait may not be over. */
export function takeOver(state: Server): Next {
  const { prepared, lastCommit, leaseEnd } = state.ledger;
  const resumes = prepared ?? (lastCommit?.transfer.payer === state.account ? lastCommit : null);
  const version = newestIn(state.ledger);
  // §4.1.2: timestamps grow across leaders.
  const highest = Math.max(leaseEnd, version.timestamp, prepared?.timestamp ?? 0);
  return [
    { ...state, lock: resumes, highest },
    [step('take-over', { term: raftOf(state.member).term, version, resumes })],
  ];
}

/** §4.1.1: a leader extends its lease before it ends. */
export function extendLease(state: Server, now: WithReading): Next {
  const { member, ledger } = state;
  const isDue = isInCharge(member) && ledger.leaseEnd < latest(state, now) + LEASE_MS / 2;
  if (!isDue || uncommitted<LogRecord>(member).some(({ record }) => record.type === 'lease')) return [state, []];
  return log(state, { type: 'lease', until: latest(state, now) + LEASE_MS }, now);
}
