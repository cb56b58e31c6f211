/**
 * Raft stands in for Zab. With CheckQuorum and PreVote, a leader without a majority steps down, and a server that comes
 * back does not depose the leader.
 */

import {
  type Member,
  type MemberStorage,
  onRaftEvents,
  peerMessages,
  peerSteps,
  type RaftMessage,
  type RaftTimer,
  raftOf,
} from '../../raft/algorithm/embedded.ts';
import { startWithElection } from '../../raft/algorithm/record-log.ts';
import { knowsWhatIsCommitted, type StabilityEvent, stabilityMessages, stabilitySteps } from '../../raft/shared.ts';
import { MS, type Reaction } from '../../toolkit.ts';
import type { Input } from './options.ts';

export const HEARTBEAT = 50 * MS;

export type EnsembleEvent = RaftMessage | RaftTimer | StabilityEvent;

const routine = () => true;

export const ensembleMessages = {
  RequestVote: { ...peerMessages.RequestVote, routine },
  RequestVoteReply: { ...peerMessages.RequestVoteReply, routine },
  AppendEntries: { ...peerMessages.AppendEntries, routine },
  AppendEntriesReply: { ...peerMessages.AppendEntriesReply, routine },
  PreVote: { ...stabilityMessages.PreVote, routine },
  PreVoteReply: { ...stabilityMessages.PreVoteReply, routine },
};

export const ensembleSteps = { ...peerSteps, ...stabilitySteps };

export function onEnsembleEvents<Handler>(handler: Handler) {
  return { ...onRaftEvents(handler), PreVote: handler, PreVoteReply: handler, checkQuorum: handler };
}

export function joinEnsemble(input: Input<MemberStorage>): Reaction<Member> {
  const { processes, stable, options } = input;
  const settings = { electionTimeout: options.electionTimeout, heartbeat: HEARTBEAT, preVote: true, checkQuorum: true };
  return startWithElection(input, processes, stable, settings);
}

/** A server serves clients only after it has caught up with a leader, and until it misses that leader. */
export function isServing(member: Member): boolean {
  return raftOf(member).leader !== null && knowsWhatIsCommitted(raftOf(member));
}
