/** What one Raft process knows (Raft, figure 2), and how it says so to the world. */

import type { Micros, OptionsOf, ProcessId, ProcessInput, Reaction, RuleChanges, Writable } from '../../toolkit.ts';
import { rulesOver } from '../../toolkit.ts';
import { type KeyValue, stateFrom } from './key-value.ts';
import { compactedIndex, EMPTY_LOG, type Log, lastIndex, termAt } from './log.ts';
import type { Command, Configuration } from './messages.ts';
import type { serverOptions } from './options.ts';

/** A cluster of one would decide without a message: there would be nothing to see. */
export const FEWEST_VOTERS = 2;

/** Survives a crash: what must be on stable storage before a process answers (figure 2). */
export interface Persistent {
  readonly term: number;
  readonly votedFor: ProcessId | null;
  readonly log: Log;
}

export type RaftOptions = OptionsOf<typeof serverOptions>;
/** Where a Raft is part of another protocol, that one gives the options; all of its reads go through the log. */
export type RaftInput = ProcessInput<RaftOptions, Persistent>;

/** What does not change while the process lives. */
export interface Constitution {
  readonly id: ProcessId;
  readonly processes: readonly ProcessId[];
  readonly peers: readonly ProcessId[];
  readonly clients: readonly ProcessId[];
  /** In force while the log has no configuration entry. */
  readonly firstConfiguration: Configuration;
  readonly seed: number;
  readonly options: RaftOptions;
  readonly rules: RuleChanges;
}

/** A read that cannot be answered yet. */
export interface PendingRead {
  readonly command: Command;
  readonly from: string;
  /** As leader: a majority must have answered this round of heartbeats or a later one; null: any server may answer. */
  readonly round: number | null;
  /** The state must be at least as far as this. */
  readonly after: number;
}

/** A membership change that a leader works on. */
export interface Change {
  readonly command: Command;
  /** The voters at the end. Those that do not vote yet are the learners. */
  readonly target: readonly ProcessId[];
  /** This round of catching up: its number, the index to reach, and the sum of the learners' indices at its start. */
  readonly round: number;
  readonly goal: number;
  readonly progress: number;
}

export interface Transfer {
  readonly to: ProcessId;
  /** Whether TimeoutNow is sent. */
  readonly isSent: boolean;
  readonly held: readonly Command[];
}

/** What the extensions keep for one term as leader. */
interface ExtensionState {
  /** The round of heartbeats at which CheckQuorum last looked. */
  readonly checkedRound: number | null;
  readonly change: Change | null;
  /** Removed servers that have not been told that their removal is committed. */
  readonly leaving: readonly ProcessId[];
  readonly transfer: Transfer | null;
  readonly gaveUpLease: boolean;
}

export const NEW_LEADERSHIP: ExtensionState = {
  checkedRound: null,
  change: null,
  leaving: [],
  transfer: null,
  gaveUpLease: false,
};

export interface RaftContext extends Persistent, ExtensionState {
  readonly self: Constitution;
  readonly commitIndex: number;
  readonly lastApplied: number;
  readonly state: KeyValue;
  /** Whom this process believes to lead its term. */
  readonly leader: ProcessId | null;
  /** As candidate or pre-candidate: who has granted a vote, this process included. */
  readonly votes: readonly ProcessId[];
  /** As leader, by position in `processes`: next index to send, and highest index known to be replicated. */
  readonly nextIndex: readonly number[];
  readonly matchIndex: readonly number[];
  /** As leader, by position: last index that was sent and has not been answered for; saves sending it again at once. */
  readonly sentIndex: readonly number[];
  /** As leader: rounds of heartbeats so far, when each began, and the last that each process has answered. */
  readonly round: number;
  readonly rounds: readonly { readonly round: number; readonly at: number; readonly wall: number }[];
  readonly acked: readonly number[];
  readonly reads: readonly PendingRead[];
  /** When a leader was heard last, by the own clock; kept only where a rule reads it. */
  readonly heardAt: number;
  /** The time of day then. */
  readonly heardAtWall: number;
}

/** State in, state and consequences out. */
export type Next = Reaction<RaftContext>;

/** What the extensions take for "an election timeout". */
export function longestTimeout({ self }: RaftContext): Micros {
  return self.options.electionTimeout[1];
}

export function createContext(input: RaftInput): RaftContext {
  const log = input.stable?.log ?? EMPTY_LOG;
  return {
    self: constitution(input),
    term: 0,
    votedFor: null,
    log,
    commitIndex: compactedIndex(log),
    lastApplied: compactedIndex(log),
    state: stateFrom(log.snapshot),
    leader: null,
    votes: [],
    nextIndex: [],
    matchIndex: [],
    sentIndex: [],
    round: 0,
    rounds: [],
    acked: [],
    reads: [],
    // After a crash it may have promised something that it has forgotten.
    heardAt: input.incarnation > 0 ? input.reading.monotonic : Number.NEGATIVE_INFINITY,
    heardAtWall: input.incarnation > 0 ? input.reading.wall : Number.NEGATIVE_INFINITY,
    ...NEW_LEADERSHIP,
  };
}

function constitution({ id, processes, clients, seed, options, rules, incarnation }: RaftInput): Constitution {
  return {
    id,
    processes,
    peers: processes.filter((other) => other !== id),
    clients,
    firstConfiguration: firstConfiguration(processes, options.spares),
    seed,
    options: options.rollingUpgrade && incarnation === 0 ? { ...options, preVote: false } : options,
    rules,
  };
}

/**
 * A copy to change. It is written out: for a copy by `...` of what is one itself Node takes twenty times as long, and
 * this state changes at most events (docs/dev/adr/statecharts.md).
 */
export function copyOf(context: RaftContext): Writable<RaftContext> {
  return {
    self: context.self,
    term: context.term,
    votedFor: context.votedFor,
    log: context.log,
    commitIndex: context.commitIndex,
    lastApplied: context.lastApplied,
    state: context.state,
    leader: context.leader,
    votes: context.votes,
    nextIndex: context.nextIndex,
    matchIndex: context.matchIndex,
    sentIndex: context.sentIndex,
    round: context.round,
    rounds: context.rounds,
    acked: context.acked,
    reads: context.reads,
    heardAt: context.heardAt,
    heardAtWall: context.heardAtWall,
    checkedRound: context.checkedRound,
    change: context.change,
    leaving: context.leaving,
    transfer: context.transfer,
    gaveUpLease: context.gaveUpLease,
  };
}

type Server = Persistent & { readonly self: Pick<Constitution, 'rules'> };

/** The facts that Raft's rules can name. Those without a function come from the rule's second argument. */
export const rule = rulesOver(({ self }: Server) => self.rules, {
  term: ['number', 'the term in the message'],
  currentTerm: ['number', 'this server’s term', ({ term }) => term],
  candidate: ['process', 'the server that asks'],
  votedFor: ['process', 'this server’s vote in this term', ({ votedFor }) => votedFor],
  lastTerm: ['number', 'the term of the candidate’s last entry'],
  lastIndex: ['number', 'the length of the candidate’s log'],
  myLastTerm: ['number', 'the term of this server’s last entry', ({ log }) => termAt(log, lastIndex(log))],
  myLastIndex: ['number', 'the length of this server’s log', ({ log }) => lastIndex(log)],
  granted: ['condition', 'the answer is yes'],
  counted: ['condition', 'a vote of this server is counted already'],
  votes: ['number', 'the votes so far, with its own'],
  servers: ['number', 'the servers that vote'],
  prevIndex: ['number', 'the index before the new entries'],
  prevTerm: ['number', 'the term of the leader’s entry there'],
  myTermThere: ['number', 'the term of this server’s entry there, or 0'],
  entries: ['number', 'the entries in the message, or 0 in a heartbeat'],
  conflict: ['condition', 'a new entry has another term than this server’s entry at its index'],
  leaderCommit: ['number', 'the leader’s commit index'],
  commitIndex: ['number', 'this server’s commit index'],
  lastNewIndex: ['number', 'prevIndex plus the number of new entries'],
  nextIndex: ['number', 'the index of the next entry to send to this follower'],
  followerLastIndex: ['number', 'the length of the follower’s log'],
  copies: ['number', 'the servers known to have the entry, with the leader'],
  entryTerm: ['number', 'the term of the entry'],
  commitTerm: ['number', 'the term of the entry at this server’s commit index, or 0'],
  answeredRound: ['number', 'the latest round of heartbeats that a majority has answered, or 0'],
  readRound: ['number', 'the first round of heartbeats after the read arrived'],
  elapsed: ['time', 'the time since it sent the latest heartbeats that a majority has answered'],
  wallElapsed: [
    'time',
    'how far the time of day has moved since it sent the latest heartbeats that a majority has answered',
  ],
  silence: ['time', 'the time since it last heard a leader, or restarted'],
  wallSilence: ['time', 'how far the time of day has moved since it last heard a leader, or restarted'],
  lease: ['time', 'the length of the lease'],
  margin: ['time', 'how far clocks may drift apart during a lease'],
  lastApplied: ['number', 'the index of the last entry that this server has applied'],
  seen: ['number', 'the index up to which the client has seen the state'],
  upToDate: ['condition', 'the candidate’s log is at least as up to date'],
  hearsLeader: ['condition', 'this server leads, or has heard a leader within an election timeout'],
  matchIndex: ['number', 'the index up to which the learner has confirmed the log'],
  recentIndex: ['number', 'the length of the leader’s log at most an election timeout ago'],
  committed: ['condition', 'the latest configuration in the log is committed'],
  changing: ['number', 'the servers still to add or remove'],
  joint: ['condition', 'the cluster uses joint consensus'],
});

export const keepsTerm = rule('keeps-term', {
  says: 'Its term stays on disk.',
  source: 'Raft, figure 2',
  is: 'true',
});

export const keepsVote = rule('keeps-vote', {
  says: 'Its vote stays on disk.',
  source: 'Raft, figure 2',
  is: 'true',
});

export const keepsLog = rule('keeps-log', {
  says: 'Its log stays on disk.',
  source: 'Raft, figure 2',
  is: 'true',
});

/** What a crash leaves. */
export function persistent(context: RaftContext): Persistent {
  return {
    term: keepsTerm(context) ? context.term : 0,
    votedFor: keepsVote(context) ? context.votedFor : null,
    log: keepsLog(context) ? context.log : EMPTY_LOG,
  };
}

export const isLaterTerm = rule('later-term', {
  says: 'The message has a later term.',
  source: 'Raft §5.1',
  facts: ['term', 'currentTerm'],
  is: 'term > currentTerm',
});

/** A term later than one's own: it is taken over, and with it no vote given and no leader known (§5.1). */
export function enterTerm(context: RaftContext, term: number): RaftContext {
  return isLaterTerm(context, { term }) ? { ...context, term, votedFor: null, leader: null, votes: [] } : context;
}

export function firstConfiguration(processes: readonly ProcessId[], spares: number): Configuration {
  return { voters: processes.slice(0, Math.max(FEWEST_VOTERS, processes.length - spares)) };
}
