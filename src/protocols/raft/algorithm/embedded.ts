/**
 * A Raft group inside another protocol. Each member runs the Raft of this folder, whole: its messages and timers go in,
 * and what it sends to the others and records comes out. The group agrees on values under keys; what Raft would answer
 * its clients stays inside, for each member sees for itself what is applied. A door of its own beside `index.ts`, which
 * the page loads first.
 */

import type {
  Effect,
  EventsOf,
  ProcessEvent,
  ProcessId,
  ProcessInput,
  Reaction,
  Snapshot,
  WithReading,
} from '../../toolkit.ts';
import { defaultsOf, NO_CHANGES, start, transition } from '../../toolkit.ts';
import { entryAt, lastIndex } from './log.ts';
import { raftProcess } from './machine.ts';
import { basicMessages, basicSteps, type Command, type RaftEvent } from './messages.ts';
import { serverOptions } from './options.ts';
import { confirmedRound, knowsWhatIsCommitted } from './reads.ts';
import { type Persistent, persistent, type RaftContext, type RaftInput, type RaftOptions } from './state.ts';

export interface Member {
  readonly raft: Snapshot;
  /** Commands proposed so far; survives a crash, or Raft would take a new one for a repetition. */
  readonly proposals: number;
}

/** What of a member survives a crash. */
export interface MemberStorage {
  readonly raft: Persistent;
  readonly proposals: number;
}

type Next = Reaction<Member>;

/** What members say to each other and record, beside what the protocol around them does. */
export const peerMessages = basicMessages;
export const peerSteps = basicSteps;
export const peerRoles = {
  follower: { tone: 'following' },
  candidate: { tone: 'seeking' },
  leader: { tone: 'leading' },
} as const;

/** What members say to each other passes through the protocol around them unread. */
export type RaftMessage = EventsOf<typeof peerMessages> & WithReading;

/** A timer of the Raft inside, under the name that it has there. */
export interface RaftTimer extends WithReading {
  readonly type: 'electionTimeout' | 'heartbeat';
  readonly inner: ProcessEvent;
}

/** For the `on` of a chart or reducer: gives every event of the Raft inside to one handler. */
export function onRaftEvents<const Handler>(handler: Handler) {
  return {
    electionTimeout: handler,
    heartbeat: handler,
    AppendEntries: handler,
    AppendEntriesReply: handler,
    RequestVote: handler,
    RequestVoteReply: handler,
  };
}

export function startMember(
  input: ProcessInput<unknown>,
  members: readonly ProcessId[],
  stored: Partial<MemberStorage> = {},
  options: Partial<RaftOptions> = {},
): Next {
  const own: RaftInput = {
    ...input,
    processes: members,
    clients: [],
    optionsByProcess: {},
    rules: NO_CHANGES,
    // A new leader appends an entry of its own, to learn what is decided (Raft §8), and counts who still follows it.
    options: { ...defaultsOf(serverOptions), reads: 'read-index', ...options },
    stable: stored.raft,
  };
  return outward(start(raftProcess, own), stored.proposals ?? 0);
}

export function storageOf(member: Member): MemberStorage {
  return { raft: persistent(raftOf(member)), proposals: member.proposals };
}

export function react({ raft, proposals }: Member, event: RaftEvent | RaftTimer): Next {
  const own = 'inner' in event ? { ...event.inner, reading: event.reading } : { ...event };
  return outward(transition(raftProcess, raft, own), proposals);
}

/** As leader: `key` is to become `value`, on condition that it is still `expected`. */
export function propose(member: Member, change: Pick<Command, 'key' | 'value' | 'expected'>, now: WithReading): Next {
  return submit(member, { op: 'cas', ...change }, now);
}

/** As leader: appends a command, with the member itself as its client. */
export function submit(member: Member, command: Omit<Command, 'client' | 'request'>, { reading }: WithReading): Next {
  const { id } = raftOf(member).self;
  const payload: Command = { ...command, client: id, request: member.proposals + 1 };
  return react({ ...member, proposals: payload.request }, { type: 'Request', from: id, payload, reading });
}

function outward([raft, effects]: readonly [Snapshot, readonly Effect[]], proposals: number): Next {
  return [{ raft, proposals }, effects.flatMap(outwardEffect)];
}

/** Sendings and timers as `core/sim/engine/carry-out.ts` takes them. */
type Params = { readonly type: string } & { readonly event: ProcessEvent };

function outwardEffect(effect: Effect): readonly Effect[] {
  const params = effect.params as Params; // Raft made it
  if (effect.type === 'send') return params.type === 'Reply' ? [] : [effect];
  if (effect.type !== 'xstate.raise') return [effect];
  // `xstate.after.electionTimeout.raft.follower`, or a plain name such as `checkQuorum`
  const [, , name = params.event.type] = params.event.type.split('.');
  return [{ ...effect, params: { ...params, event: { type: name, inner: params.event } } }];
}

export function raftOf({ raft }: Member): RaftContext {
  return raft.context;
}

export function isLeader({ raft }: Member): boolean {
  return raft.value === 'leader';
}

/** It leads, and with an entry of its own term committed it knows all that was decided before (Raft §8). */
export function isInCharge(member: Member): boolean {
  return isLeader(member) && knowsWhatIsCommitted(raftOf(member));
}

/** As the group has decided, as far as this member knows. */
export function decidedValue(member: Member, key: string): string | null {
  return raftOf(member).state.values.get(key) ?? null;
}

/** Values in the log that may yet be decided. */
export function undecidedValues(member: Member): readonly string[] {
  const { log, lastApplied } = raftOf(member);
  return Array.from(
    { length: lastIndex(log) - lastApplied },
    (_, place) => entryAt(log, lastApplied + 1 + place)?.command?.value ?? null,
  ).filter((value) => value !== null);
}

/** The round of heartbeats that begins next; once it is `confirmed`, this member still led when it began. */
export function nextRound(member: Member): number {
  return raftOf(member).round + 1;
}

export function isConfirmed(member: Member, round: number): boolean {
  return confirmedRound(raftOf(member)) >= round;
}
