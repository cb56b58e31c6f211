/**
 * PreVote (Ongaro's dissertation, §9.6): before it raises its term, a server asks whether it would be elected. So a
 * server that was cut off does not depose the leader when it comes back.
 */
import { chartExtension } from '../../../toolkit.ts';
import {
  grantsVote,
  handleRequestVote,
  hasLaterTerm,
  hearsLeader,
  isFromLeader,
  isUpToDate,
  startElection,
  takeTerm,
  voteRequest,
  wouldElect,
} from '../election.ts';
import { type Of, type RaftEvent, send } from '../messages.ts';
import { otherVoters } from '../quorum.ts';
import { isPromised, type Timed } from '../reads.ts';
import { appendEntries, redirect, refuseEntries } from '../replication.ts';
import { type Next, type RaftContext, rule } from '../state.ts';

/** It asks about the next term, and stays in its own. */
function askForPreVotes(context: RaftContext): Next {
  const request = voteRequest(context, context.term + 1);
  return [
    { ...context, votes: [context.self.id], leader: null },
    otherVoters(context).map((peer) => send(peer, 'PreVote', request)),
  ];
}

export const answersPreVote = rule('answers-pre-vote', {
  says: 'It answers even if the term is old, so that the sender learns the current one.',
  source: 'etcd, pull request 8525',
  facts: ['term', 'currentTerm'],
  is: 'true',
});

export const grantsPreVote = rule('grants-pre-vote', {
  says: 'It says yes to a later term and an up-to-date log, unless it hears a leader.',
  source: 'Ongaro’s dissertation §9.6',
  facts: ['term', 'currentTerm', 'upToDate', 'hearsLeader'],
  is: 'term > currentTerm and upToDate and not hearsLeader',
});

/** The answer binds nobody and changes nothing. As in etcd, a yes names the term that was asked about. */
function answerPreVote(context: RaftContext, event: Of<'PreVote'>): Next {
  const { from, payload } = event;
  if (!answersPreVote(context, payload)) return [context, []];
  const granted = grantsPreVote(context, {
    term: payload.term,
    upToDate: isUpToDate(context, payload),
    // A server without PreVote does not note when it hears its leader. It forgets the leader when its own timer runs out.
    hearsLeader: context.self.options.preVote ? hearsLeader(context, event) : context.leader !== null,
  });
  return [context, [send(from, 'PreVoteReply', { term: granted ? payload.term : context.term, granted })]];
}

export const takesRefusalTerm = rule('pre-vote-term', {
  says: 'After a no with a later term, it takes that term and becomes a follower.',
  source: 'Raft §5.1',
  facts: ['granted', 'term', 'currentTerm'],
  is: 'not granted and term > currentTerm',
});

export const preVoteCounts = rule('pre-vote-counts', {
  says: 'The answer counts if it is a yes for the next term.',
  source: 'Ongaro’s dissertation §9.6',
  facts: ['granted', 'term', 'currentTerm'],
  is: 'granted and term = currentTerm + 1',
});

function isNewPreVote(context: RaftContext, { from, payload }: Of<'PreVoteReply'>): boolean {
  return preVoteCounts(context, payload) && !context.votes.includes(from);
}

const answer = { actions: 'answerPreVote' } as const;
const follow = { guard: 'laterTerm', target: 'follower', actions: 'enterTerm' } as const;

export const preVote = chartExtension<RaftContext, RaftEvent>('preVote')({
  guards: {
    preVote: (state, event: Timed) => state.self.options.preVote && !isPromised(state, event),
    wouldWin: (state, event: Of<'PreVoteReply'>) =>
      isNewPreVote(state, event) && wouldElect(state, [...state.votes, event.from]),
    isNewPreVote,
    refusedInLaterTerm: (state, { payload }: Of<'PreVoteReply'>) => takesRefusalTerm(state, payload),
    laterTerm: hasLaterTerm,
    currentOrLaterTerm: isFromLeader,
    grantsVote,
  },
  actions: {
    askForPreVotes,
    answerPreVote,
    countPreVote: (state, { from }: Of<'PreVoteReply'>) => [{ ...state, votes: [...state.votes, from].sort() }, []],
    startElection,
    enterTerm: takeTerm,
    handleRequestVote,
    appendEntries,
    refuseEntries,
    redirect,
  },
  states: {
    follower: {
      after: { electionTimeout: { guard: 'preVote', target: 'pre-candidate', actions: 'askForPreVotes' } },
      on: { PreVote: answer },
    },
    'pre-candidate': {
      after: { electionTimeout: { target: 'pre-candidate', reenter: true, actions: 'askForPreVotes' } },
      on: {
        PreVoteReply: [
          { guard: 'refusedInLaterTerm', target: 'follower', actions: 'enterTerm' },
          { guard: 'wouldWin', target: 'candidate', actions: 'startElection' },
          { guard: 'isNewPreVote', actions: 'countPreVote' },
        ],
        PreVote: answer,
        AppendEntries: [
          { guard: 'currentOrLaterTerm', target: 'follower', actions: 'appendEntries' },
          { actions: 'refuseEntries' },
        ],
        RequestVote: [
          { guard: 'laterTerm', target: 'follower', actions: 'handleRequestVote' },
          { guard: 'grantsVote', target: 'follower', actions: 'handleRequestVote' },
          { actions: 'handleRequestVote' },
        ],
        RequestVoteReply: follow,
        AppendEntriesReply: follow,
        Request: { actions: 'redirect' },
      },
    },
    candidate: {
      after: { electionTimeout: { guard: 'preVote', target: 'pre-candidate', actions: 'askForPreVotes' } },
      on: { PreVote: answer },
    },
    leader: { on: { PreVote: answer } },
  },
});
