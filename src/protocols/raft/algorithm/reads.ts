/**
 * Reads that do not go through the log: by read index, by leader lease, or from whatever a server has applied
 * (Ongaro's dissertation, §6.4). Each says how far the state was that it shows.
 */
import type { ClockReading } from '../../toolkit.ts';
import { termAt } from './log.ts';
import { type AppendEntries, type AppendEntriesReply, type Command, type Of, send, step } from './messages.ts';
import { reachedByQuorum } from './quorum.ts';
import { copyOf, type Next, type PendingRead, type RaftContext, rule } from './state.ts';

type Requested = Of<'Request'>;
/** An event, with the server's clock if it has one. */
export interface Timed {
  readonly reading?: ClockReading | undefined;
}

/** Rounds of heartbeats whose times are kept. */
const ROUNDS_KEPT = 64;

/** Whether the leader asks a majority, at each read or from time to time. */
function confirms({ self }: RaftContext): boolean {
  return self.options.reads === 'read-index' || self.options.reads === 'lease';
}

function countsRounds(context: RaftContext): boolean {
  return confirms(context) || context.self.options.checkQuorum;
}

/** A new round of heartbeats begins: answers to it show that this process still led when it began. */
export function nextRound(context: RaftContext, event: Timed | undefined): RaftContext {
  if (!countsRounds(context)) return context;
  const next = copyOf(context);
  next.round = context.round + 1;
  if (confirms(context))
    next.rounds = [...context.rounds.slice(-ROUNDS_KEPT), { round: next.round, at: nowOf(event), wall: wallOf(event) }];
  return next;
}

/** What an AppendEntries and its answer carry on top where rounds are counted: nothing else changes on the wire. */
export function marked(context: RaftContext): Pick<AppendEntries, 'round'> {
  return countsRounds(context) ? { round: context.round } : {};
}

export function sameRound({ round }: Pick<AppendEntries, 'round'>): Pick<AppendEntriesReply, 'round'> {
  return round === undefined ? {} : { round };
}

export function noteRound(context: RaftContext, from: string, { round, term }: AppendEntriesReply): RaftContext {
  const position = context.self.processes.indexOf(from);
  if (round === undefined || term !== context.term || (context.acked[position] ?? 0) >= round) return context;
  const next = copyOf(context);
  next.acked = context.acked.with(position, round);
  return next;
}

/** The latest round that a majority has answered, this process included. */
export function confirmedRound(context: RaftContext): number {
  const { acked, round, self } = context;
  const answered = acked.map((theirs, position) => (self.processes[position] === self.id ? round : theirs));
  return reachedByQuorum(context, answered);
}

/** Before its first own entry is committed a leader may not know all that was committed before it (§8). */
export function knowsWhatIsCommitted({ log, commitIndex, term }: RaftContext): boolean {
  return termAt(log, commitIndex) === term;
}

export const preparesReads = rule('prepares-reads', {
  says: 'It appends a no-op, and holds reads back until it knows what is committed.',
  source: 'Raft §8',
  is: 'true',
});

export const hasOwnCommit = rule('read-own-term', {
  says: 'It knows what is committed once it has committed an entry of its own term.',
  source: 'Ongaro’s dissertation §6.4',
  facts: ['commitTerm', 'currentTerm'],
  is: 'commitTerm = currentTerm',
});

function isReadyForReads(context: RaftContext): boolean {
  return !preparesReads(context) || hasOwnCommit(context, { commitTerm: termAt(context.log, context.commitIndex) });
}

export const isLeaseValid = rule('lease-valid', {
  says: 'The leader answers reads at once until its lease ends, less a margin for drift.',
  source: 'Ongaro’s dissertation §6.4.1',
  facts: ['elapsed', 'wallElapsed', 'lease', 'margin'],
  is: 'elapsed < lease - margin',
});

/** Nobody else can have been elected by this reading of its own clock, if no other clock is much faster. */
export function holdsLease(context: RaftContext, event: Timed): boolean {
  const { reads, leaderLease, assumedDrift } = context.self.options;
  if (reads !== 'lease' || context.gaveUpLease) return false;
  const round = confirmedRound(context);
  const sent = context.rounds.find((one) => one.round === round);
  if (sent === undefined) return false;
  const margin = Math.ceil((leaderLease * assumedDrift) / 1_000_000);
  return isLeaseValid(context, {
    elapsed: nowOf(event) - sent.at,
    wallElapsed: wallOf(event) - sent.wall,
    lease: leaderLease,
    margin,
  });
}

export const checksRead = rule('checks-read', {
  says: 'It does not simply answer from its own state, because a newer leader may exist.',
  source: 'Raft §8',
  is: 'true',
});

/** As leader, a read that is not to go through the log; undefined: it is. */
export function leadRead(
  context: RaftContext,
  { payload, from, reading }: Requested,
  broadcast: (context: RaftContext, event: Timed) => Next,
): Next | undefined {
  if (payload.op !== 'read') return undefined;
  if (context.self.options.reads === 'leader-local' || !checksRead(context)) return serve(context, payload, from);
  if (isServedAnywhere(context, payload)) return serveAnywhere(context, { payload, from });
  if (!confirms(context)) return undefined;
  if (holdsLease(context, { reading }) && isReadyForReads(context)) return serve(context, payload, from);
  const asked: PendingRead = { command: payload, from, round: context.round + 1, after: context.commitIndex };
  return broadcast({ ...context, reads: [...context.reads, asked] }, { reading });
}

export const hasAppliedSeen = rule('applied-seen', {
  says: 'The server answers once it has applied that much.',
  source: 'Ongaro’s dissertation §6.4',
  facts: ['lastApplied', 'seen'],
  is: 'lastApplied >= seen',
});

function isFarEnough(context: RaftContext, seen: number): boolean {
  const { lastApplied, self } = context;
  return self.options.reads !== 'pinned-follower' || hasAppliedSeen(context, { lastApplied, seen });
}

/** Any server, from what it has applied; where the client has seen more than that, it waits until it has as much. */
export function serveAnywhere(context: RaftContext, { payload, from }: Pick<Requested, 'payload' | 'from'>): Next {
  const after = payload.after ?? 0;
  if (isFarEnough(context, after)) return serve(context, payload, from);
  const others = context.reads.filter((one) => one.command.client !== payload.client);
  return [{ ...context, reads: [...others, { command: payload, from, round: null, after }] }, []];
}

/** Whether a server that does not lead answers this request itself. */
export function isServedAnywhere({ self }: RaftContext, { op }: Command): boolean {
  return op === 'read' && (self.options.reads === 'pinned-follower' || self.options.reads === 'any-follower');
}

export const isReadConfirmed = rule('read-confirmed', {
  says: 'A majority has answered heartbeats that were sent after the read arrived.',
  source: 'Ongaro’s dissertation §6.4',
  facts: ['answeredRound', 'readRound'],
  is: 'answeredRound >= readRound',
});

/** Answers whatever has waited for this: a majority's answers, or entries. */
export function serveWhatWaited(context: RaftContext): Next {
  if (context.reads.length === 0) return [context, []];
  const leads = context.leader === context.self.id && confirms(context) && isReadyForReads(context);
  const answeredRound = leads ? confirmedRound(context) : 0;
  const ready = ({ round, after }: PendingRead) =>
    round === null
      ? isFarEnough(context, after)
      : leads && context.lastApplied >= after && isReadConfirmed(context, { answeredRound, readRound: round });
  const now = context.reads.filter(ready);
  if (now.length === 0) return [context, []];
  const effects = now.flatMap(({ command, from }) => serve(context, command, from)[1]);
  return [{ ...context, reads: context.reads.filter((one) => !ready(one)) }, effects];
}

function serve(context: RaftContext, { client, request, key }: Command, from: string): Next {
  const result = context.state.values.get(key) ?? null;
  const reply = send(from, 'Reply', { request, done: true, result, ...shownIndex(context) });
  return [context, [step('serve', { client, request, index: context.lastApplied }), reply]];
}

/** How far the state is that an answer shows; reads through the log need no such number. */
export function shownIndex({ self, lastApplied }: Pick<RaftContext, 'self' | 'lastApplied'>): {
  readonly index?: number;
} {
  return self.options.reads === 'log' ? {} : { index: lastApplied };
}

export const keepsPromise = rule('lease-promise', {
  says: 'A follower neither stands nor votes until the lease has ended.',
  source: 'Ongaro’s dissertation §6.4.1',
  facts: ['silence', 'wallSilence', 'lease'],
  is: 'silence < lease',
});

/** As a server that follows a leader with a lease: until when it has promised neither to stand nor to vote. */
export function isPromised(context: RaftContext, event: Timed): boolean {
  const { self, heardAt, heardAtWall } = context;
  if (self.options.reads !== 'lease' || !Number.isFinite(heardAt)) return false;
  return keepsPromise(context, {
    silence: nowOf(event) - heardAt,
    wallSilence: wallOf(event) - heardAtWall,
    lease: self.options.leaderLease,
  });
}

export function hearLeader(context: RaftContext, event: Timed): RaftContext {
  const { reads, preVote, checkQuorum } = context.self.options;
  if (reads !== 'lease' && !preVote && !checkQuorum && context.log.configured === null) return context;
  const next = copyOf(context);
  next.heardAt = nowOf(event);
  next.heardAtWall = wallOf(event);
  return next;
}

/** A new term as leader: no round of it has been answered yet, and old reads are the clients' to repeat. */
export function forgetRounds(context: RaftContext): RaftContext {
  return {
    ...context,
    acked: context.self.processes.map(() => 0),
    rounds: [],
    reads: context.reads.filter(({ round }) => round === null),
  };
}

/** Whether a new leader needs an entry of its own at once. */
export function needsNoop(context: RaftContext): boolean {
  return confirms(context) ? preparesReads(context) : context.self.options.noop;
}

export function nowOf(event: Timed | undefined): number {
  return event?.reading?.monotonic ?? 0;
}

function wallOf(event: Timed | undefined): number {
  return event?.reading?.wall ?? 0;
}
