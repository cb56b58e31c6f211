/** Leader election (Raft §5.2) and its restriction (§5.4.1). */

import { drawWithin, type ProcessId } from '../../toolkit.ts';
import { lastIndex, termAt, truncate } from './log.ts';
import { type Of, type RequestVote, send, step } from './messages.ts';
import { configurationOf, isQuorum, otherVoters } from './quorum.ts';
import { forgetRounds, needsNoop, nowOf, type Timed } from './reads.ts';
import { appendOwn, broadcast } from './replication.ts';
import { enterTerm, isLaterTerm, NEW_LEADERSHIP, type Next, type RaftContext, rule } from './state.ts';

type VoteRequested = Of<'RequestVote'>;
type VoteReceived = Of<'RequestVoteReply'>;
type WithTerm = { readonly payload: { readonly term: number } };

export function hasLaterTerm(context: RaftContext, { payload }: WithTerm): boolean {
  return isLaterTerm(context, payload);
}

export const isCurrentLeader = rule('current-leader', {
  says: 'The leader’s term is not an old one.',
  source: 'Raft §5.1',
  facts: ['term', 'currentTerm'],
  is: 'term >= currentTerm',
});

export function isFromLeader(context: RaftContext, { payload }: WithTerm): boolean {
  return isCurrentLeader(context, payload);
}

export function takeTerm(context: RaftContext, { payload }: WithTerm): Next {
  return [enterTerm(context, payload.term), []];
}

export const hasRandomTimeout = rule('random-timeout', {
  says: 'The election timeout is random.',
  source: 'Raft §5.2',
  is: 'true',
});

/**
 * Local µs until an election begins: one draw a term and process, so that what happens
 * within a term does not change the randomness of the next election.
 */
export function electionTimeout(context: RaftContext): number {
  const { self, term } = context;
  const [low] = self.options.electionTimeout;
  return hasRandomTimeout(context)
    ? drawWithin(self.seed, `${self.id}/election/${term}`, self.options.electionTimeout)
    : low;
}

/** A timeout without word from a leader: a new term, a vote for oneself, and a request to all others. */
export function startElection(context: RaftContext): Next {
  return standForElection(context, {});
}

export function standForElection(context: RaftContext, reason: Pick<RequestVote, 'transfer'>): Next {
  const { self } = context;
  const term = context.term + 1;
  const request = { ...voteRequest(context, term), ...reason };
  return [
    { ...context, term, votedFor: self.id, votes: [self.id], leader: null },
    [
      step('vote', { term, candidate: self.id }),
      ...otherVoters(context).map((peer) => send(peer, 'RequestVote', request)),
    ],
  ];
}

export function voteRequest({ log }: RaftContext, term: number): RequestVote {
  return { term, lastIndex: lastIndex(log), lastTerm: termAt(log, lastIndex(log)) };
}

export const isCurrentCandidate = rule('current-candidate', {
  says: 'The candidate’s term is not an old one.',
  source: 'Raft §5.1',
  facts: ['term', 'currentTerm'],
  is: 'term >= currentTerm',
});

export const isFreeToVote = rule('one-vote', {
  says: 'The server has voted for nobody else in this term.',
  source: 'Raft §5.2',
  facts: ['votedFor', 'candidate'],
  is: 'votedFor = none or votedFor = candidate',
});

export const isUpToDate = rule('up-to-date', {
  says: 'The candidate’s log is at least as up to date.',
  source: 'Raft §5.4.1',
  facts: ['lastTerm', 'lastIndex', 'myLastTerm', 'myLastIndex'],
  is: 'lastTerm > myLastTerm or lastTerm = myLastTerm and lastIndex >= myLastIndex',
});

/** First come, first served. */
export function grantsVote(context: RaftContext, { from, payload }: VoteRequested): boolean {
  const voter = enterTerm(context, payload.term);
  return isCurrentCandidate(voter, payload) && isFreeToVote(voter, { candidate: from }) && isUpToDate(voter, payload);
}

/** It leads, or has heard from the leader within the shortest election timeout (Ongaro's dissertation, §4.2.3). */
export function hearsLeader({ leader, heardAt, self }: RaftContext, event: Timed): boolean {
  return leader === self.id || (leader !== null && nowOf(event) - heardAt < self.options.electionTimeout[0]);
}

export function handleRequestVote(context: RaftContext, event: VoteRequested): Next {
  const { from, payload } = event;
  const granted = grantsVote(context, event);
  const current = enterTerm(context, payload.term);
  const first = granted && current.votedFor !== from;
  return [
    first ? { ...current, votedFor: from } : current,
    [
      ...(first ? [step('vote', { term: current.term, candidate: from })] : []),
      send(from, 'RequestVoteReply', { term: current.term, granted }),
    ],
  ];
}

export const voteCounts = rule('vote-counts', {
  says: 'The vote counts if it is a yes for this term.',
  source: 'Raft §5.2',
  facts: ['granted', 'term', 'currentTerm'],
  is: 'granted and term = currentTerm',
});

export const isNewVoter = rule('count-once', {
  says: 'Each voter counts once, even if its vote arrives twice.',
  source: 'Raft §5.2',
  facts: ['counted'],
  is: 'not counted',
});

function isCounted(context: RaftContext, { from, payload }: VoteReceived): boolean {
  return voteCounts(context, payload) && isNewVoter(context, { counted: context.votes.includes(from) });
}

export function countVote(context: RaftContext, event: VoteReceived): Next {
  if (!isCounted(context, event)) return [context, []];
  return [{ ...context, votes: [...context.votes, event.from].sort() }, []];
}

export const hasEnoughVotes = rule('enough-votes', {
  says: 'The votes of a majority make it the leader.',
  source: 'Raft §5.2',
  facts: ['votes', 'servers'],
  is: 'votes > servers / 2',
});

/** Whether this vote is the one that makes a majority. */
export function winsWith(context: RaftContext, event: VoteReceived): boolean {
  return isCounted(context, event) && wouldElect(context, [...context.votes, event.from]);
}

export function wouldElect(context: RaftContext, voters: readonly ProcessId[]): boolean {
  return isQuorum(configurationOf(context), voters, (votes, servers) => hasEnoughVotes(context, { votes, servers }));
}

export const leaderKeepsLog = rule('leader-keeps-log', {
  says: 'A leader never deletes its own entries, not even uncommitted ones.',
  source: 'Raft §5.3',
  is: 'true',
});

/** Elected: nothing is known of the followers' logs but that they may be as long as one's own (§5.3). */
export function becomeLeader(context: RaftContext, event: VoteReceived): Next {
  const { self } = context;
  const log = leaderKeepsLog(context) ? context.log : truncate(context.log, context.commitIndex);
  const elected: RaftContext = {
    ...forgetRounds(context),
    ...NEW_LEADERSHIP,
    log,
    leader: self.id,
    nextIndex: self.processes.map(() => lastIndex(log) + 1),
    matchIndex: self.processes.map((process) => (process === self.id ? lastIndex(log) : 0)),
    sentIndex: self.processes.map(() => lastIndex(log)),
  };
  const dropped = log === context.log ? [] : [step('truncate', { from: lastIndex(log) + 1 })];
  const [begun, appended] = needsNoop(context)
    ? appendOwn(elected, { term: context.term, command: null })
    : ([elected, []] as const);
  const [led, heartbeats] = broadcast(begun, event);
  return [led, [...dropped, ...appended, ...heartbeats]];
}

/** A leader gives up by itself, and stays in its term. */
export function stepDown(context: RaftContext, reason: 'no majority' | 'removed'): Next {
  return [{ ...context, leader: null, votes: [] }, [step('step-down', { reason })]];
}
