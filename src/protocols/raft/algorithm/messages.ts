/** What Raft's processes say to each other (Raft, figure 2), and to clients (§8). */

import type { EventsOf, OperationKind, ProcessId, WithReading } from '../../toolkit.ts';
import { message, operationText, tellGiveUp, vocabularyOf } from '../../toolkit.ts';
import * as strings from './strings.ts';

/** What a client asks of the state machine; a type, not an interface, so that it is JSON to the compiler. */
export type Command = {
  readonly op: OperationKind | 'add' | 'remove' | 'reconfigure' | 'transfer';
  readonly key: string;
  readonly value: string | null;
  /** cas: what must be there; null: nothing written yet. */
  readonly expected: string | null;
  readonly client: string;
  /** Counts the client's operations, so that a retry is known as one. */
  readonly request: number;
  /** A read from any server: it must show at least the state up to this index. */
  readonly after?: number;
  /** The servers that a membership change or a transfer names. */
  readonly servers?: readonly ProcessId[];
};

/** The servers that vote. In joint consensus `old` vote too, as a group of their own. */
export type Configuration = { readonly voters: readonly ProcessId[]; readonly old?: readonly ProcessId[] };

/**
 * With neither `command` nor `configuration`: the no-op a new leader may begin with (§8).
 * A membership change without `configuration` is one that the leader refused.
 */
export type Entry = { readonly term: number; readonly command: Command | null; readonly configuration?: Configuration };

export type Result = string | boolean | null;
/** A client's latest request that was applied, and the answer. */
export type Session = { readonly request: number; readonly result: Result };

/** The state machine up to an entry (§7). `configuration` null: the cluster is as it started. */
export type Snapshot = {
  readonly lastIncludedIndex: number;
  readonly lastIncludedTerm: number;
  readonly configuration: Configuration | null;
  readonly values: readonly (readonly [key: string, value: string])[];
  readonly sessions: readonly (readonly [client: string, session: Session])[];
};
export type InstallSnapshot = { readonly term: number; readonly snapshot: Snapshot; readonly round?: number };

export type RequestVote = {
  readonly term: number;
  readonly lastIndex: number;
  readonly lastTerm: number;
  /** The leader has told this candidate to stand. */
  readonly transfer?: true;
};
export type RequestVoteReply = { readonly term: number; readonly granted: boolean };
export type AppendEntries = {
  readonly term: number;
  readonly prevIndex: number;
  readonly prevTerm: number;
  readonly entries: readonly Entry[];
  readonly commit: number;
  /** Counts a leader's rounds of heartbeats where reads need to know that a majority has answered. */
  readonly round?: number;
};
/** `match`: the last index known to agree; on refusal, the follower's last index, where to look next. */
export type AppendEntriesReply = {
  readonly term: number;
  readonly success: boolean;
  readonly prevIndex: number;
  readonly match: number;
  readonly round?: number;
};
/** `result`: what the operation gave; `leader`: whom to ask instead, null where it is not known. */
export type Reply =
  | {
      readonly request: number;
      readonly done: true;
      readonly result: Result;
      /** How far the state is that the answer shows, where reads do not go through the log. */
      readonly index?: number;
    }
  | { readonly request: number; readonly done: false; readonly leader: string | null };

/** Figure 2. */
export const basicMessages = {
  RequestVote: message<RequestVote>({ title: 'vote?', tone: 'seeking', caption: () => strings.askVote }),
  RequestVoteReply: message<RequestVoteReply>({
    title: 'vote',
    reply: true,
    tone: 'seeking',
    caption: ({ granted }) => (granted ? strings.yes : strings.no),
  }),
  AppendEntries: message<AppendEntries>({
    title: 'append',
    tone: 'leading',
    caption: ({ entries, prevIndex }) => {
      if (entries.length === 0) return strings.heartbeat;
      const first = prevIndex + 1;
      return entries.length === 1 ? strings.appendOne(first) : strings.appendMany(first, prevIndex + entries.length);
    },
    routine: ({ entries }) => entries.length === 0,
  }),
  AppendEntriesReply: message<AppendEntriesReply>({
    title: 'reply',
    reply: true,
    tone: 'leading',
    caption: ({ success, match }) => (success ? strings.has(match) : strings.refused),
    routine: ({ success, match, prevIndex }) => success && match <= prevIndex,
  }),
};

export const messages = {
  ...basicMessages,
  Request: message<Command>({ caption: (command) => describeCommand(command) ?? '' }),
  Reply: message<Reply>({
    reply: true,
    caption: (reply) => {
      if (!reply.done) return reply.leader === null ? strings.noLeaderKnown : strings.askLeader(reply.leader);
      return typeof reply.result === 'string' ? strings.valueIs(reply.result) : strings.done;
    },
  }),
  PreVote: message<RequestVote>({ title: 'pre-vote?', tone: 'seeking', caption: () => strings.askPreVote }),
  PreVoteReply: message<RequestVoteReply>({ ...basicMessages.RequestVoteReply, title: 'pre-vote' }),
  InstallSnapshot: message<InstallSnapshot>({
    title: 'snapshot',
    tone: 'leading',
    caption: ({ snapshot }) => strings.snapshotUpTo(snapshot.lastIncludedIndex),
  }),
  TimeoutNow: message<{ readonly term: number }>({
    title: 'timeout now',
    tone: 'leading',
    caption: () => strings.timeoutNow,
  }),
};

export type Vote = { readonly term: number; readonly candidate: ProcessId };
export type Entered = { readonly index: number; readonly term: number; readonly value: string | null };

/** Steps that the trace records (docs of the trace name them), as sentences. */
export const basicSteps = {
  vote: (who: ProcessId, { term, candidate }: Vote) =>
    candidate === who ? strings.votesForItself(who, term) : strings.votesFor(who, candidate, term),
  append: (who: ProcessId, { index, term, value }: Entered) =>
    value === null ? strings.appendsNoOp(who, index, term) : strings.appends(who, value, index, term),
  truncate: (who: ProcessId, { from }: { readonly from: number }) => strings.removesEntries(who, from),
  commit: (who: ProcessId, { index }: { readonly index: number }) => strings.knowsCommitted(who, index),
  apply: (who: ProcessId, { index, value }: Entered) =>
    value === null ? strings.appliesNoOp(who, index) : strings.applies(who, value, index),
  serve: (
    who: ProcessId,
    { client, index }: { readonly client: string; readonly request: number; readonly index: number },
  ) => strings.answersRead(who, client, index),
  seen: (who: ProcessId, { index }: { readonly index: number; readonly op: string }) => strings.hasSeen(who, index),
  'give-up': (who: ProcessId) => tellGiveUp(who),
};

type Included = { readonly index: number; readonly term: number };
type Successor = { readonly to: ProcessId };

export const steps = {
  ...basicSteps,
  snapshot: (who: ProcessId, { index }: Included) => strings.takesSnapshot(who, index),
  compact: (who: ProcessId, { index }: { readonly index: number }) => strings.compacts(who, index),
  install: (who: ProcessId, { index }: Included) => strings.installs(who, index),
  'catch-up': (who: ProcessId, { learners }: { readonly learners: readonly ProcessId[] }) =>
    strings.catchesUp(who, learners),
  'step-down': (who: ProcessId, { reason }: { readonly reason: 'no majority' | 'removed' }) =>
    reason === 'removed' ? strings.retires(who) : strings.losesMajority(who),
  transfer: (who: ProcessId, { to }: Successor) => strings.handsOver(who, to),
  'abort-transfer': (who: ProcessId, { to }: Successor) => strings.abortsTransfer(who, to),
};

/** The timers that outlive a state of the chart. */
type TimerEvent = WithReading &
  (
    | { readonly type: 'checkQuorum' }
    | { readonly type: 'catchUp' }
    | { readonly type: 'transferTimeout' }
    | { readonly type: 'snapshotWritten'; readonly snapshot: Snapshot }
  );

export type RaftEvent = EventsOf<Omit<typeof messages, 'Reply'>> | TimerEvent;
export type Of<Type extends RaftEvent['type']> = Extract<RaftEvent, { type: Type }>;

/** The kernel records and words this step. It is declared here so that the queries know its detail. */
const role = (_: ProcessId, detail: { readonly role: string; readonly term: number }) => detail.role;

export const { send, step, detailOf, lastReceived, lastSent, lastStep, messageOf, payloadAt, stepAt, stepsIn } =
  vocabularyOf(messages, {
    ...steps,
    role,
  });

/** A command as figures show it: `x=1`, `read x`, `x:1→2`, `x+=a`. */
export function describeCommand(command: Command | null): string | null {
  if (command === null) return null;
  const { op, key, value, expected, servers = [] } = command;
  if (!isOnKey(op)) return `${op} ${servers.join(',')}`;
  return operationText({ op, key, value: value ?? '', expected });
}

function isOnKey(op: Command['op']): op is OperationKind {
  return op === 'write' || op === 'read' || op === 'cas' || op === 'append';
}

/** Begins the `value` of an entry that refuses a change of the cluster. */
export const REFUSAL = 'the refusal of ';

/** The `value` of the steps `append` and `apply`; null for a no-op. A configuration is a set: `{S1,S2,S3}`. */
export function describeEntry({ command, configuration }: Entry): string | null {
  if (configuration !== undefined) return `{${describeConfiguration(configuration)}}`;
  return command?.servers === undefined ? describeCommand(command) : `${REFUSAL}${describeCommand(command)}`;
}

/** `S1,S2,S3`; in joint consensus `S1,S2,S3 + S3,S4,S5`. */
export function describeConfiguration({ voters, old }: Configuration): string {
  return old === undefined ? voters.join(',') : `${old.join(',')} + ${voters.join(',')}`;
}
