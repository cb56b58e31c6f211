/**
 * A Raft process as a statechart: roles are states, the rules of figure 2 are its guards and actions. What Raft needs
 * beyond that figure is in `extensions`.
 */
import { chart } from '../../toolkit.ts';
import {
  becomeLeader,
  countVote,
  electionTimeout,
  grantsVote,
  handleRequestVote,
  hasLaterTerm,
  isFromLeader,
  startElection,
  takeTerm,
  winsWith,
} from './election.ts';
import { checkQuorum } from './extensions/check-quorum.ts';
import { compaction } from './extensions/compaction.ts';
import { membership } from './extensions/membership.ts';
import { preVote } from './extensions/pre-vote.ts';
import { transfer } from './extensions/transfer.ts';
import type { Of, RaftEvent } from './messages.ts';
import { isPromised } from './reads.ts';
import {
  appendEntries,
  handleAppendEntriesReply,
  redirect,
  refuseEntries,
  sendHeartbeats,
  serveRequest,
} from './replication.ts';
import { createContext, type RaftContext } from './state.ts';

export const raftProcess = chart<RaftContext, RaftEvent>(createContext)({
  id: 'raft',
  extensions: [preVote, checkQuorum, compaction, membership, transfer],
  delays: {
    electionTimeout,
    heartbeat: (state) => state.self.options.heartbeat,
  },
  guards: {
    laterTerm: hasLaterTerm,
    currentOrLaterTerm: isFromLeader,
    grantsVote,
    isPromised,
    makesMajority: winsWith,
  },
  actions: {
    startElection,
    handleRequestVote,
    countVote,
    becomeLeader: (state, event: Of<'RequestVoteReply'>) => becomeLeader(countVote(state, event)[0], event),
    enterTerm: takeTerm,
    appendEntries,
    refuseEntries,
    sendHeartbeats,
    handleAppendEntriesReply,
    serveRequest,
    redirect,
  },
  initial: 'follower',
  states: {
    follower: {
      after: {
        electionTimeout: [
          { guard: 'isPromised', target: 'follower', reenter: true },
          { target: 'candidate', actions: 'startElection' },
        ],
      },
      on: {
        AppendEntries: [
          { guard: 'currentOrLaterTerm', target: 'follower', reenter: true, actions: 'appendEntries' },
          { actions: 'refuseEntries' },
        ],
        RequestVote: [
          { guard: 'isPromised' },
          { guard: 'grantsVote', target: 'follower', reenter: true, actions: 'handleRequestVote' },
          { actions: 'handleRequestVote' },
        ],
        RequestVoteReply: { guard: 'laterTerm', actions: 'enterTerm' },
        AppendEntriesReply: { guard: 'laterTerm', actions: 'enterTerm' },
        Request: { actions: 'redirect' },
      },
    },
    candidate: {
      after: { electionTimeout: { target: 'candidate', reenter: true, actions: 'startElection' } },
      on: {
        RequestVoteReply: [
          { guard: 'laterTerm', target: 'follower', actions: 'enterTerm' },
          { guard: 'makesMajority', target: 'leader', actions: 'becomeLeader' },
          { actions: 'countVote' },
        ],
        AppendEntries: [
          { guard: 'currentOrLaterTerm', target: 'follower', actions: 'appendEntries' },
          { actions: 'refuseEntries' },
        ],
        RequestVote: [
          { guard: 'isPromised' },
          { guard: 'laterTerm', target: 'follower', actions: 'handleRequestVote' },
          { actions: 'handleRequestVote' },
        ],
        AppendEntriesReply: { guard: 'laterTerm', target: 'follower', actions: 'enterTerm' },
        Request: { actions: 'redirect' },
      },
    },
    leader: {
      after: { heartbeat: { target: 'leader', reenter: true, actions: 'sendHeartbeats' } },
      on: {
        AppendEntriesReply: [
          { guard: 'laterTerm', target: 'follower', actions: 'enterTerm' },
          { actions: 'handleAppendEntriesReply' },
        ],
        AppendEntries: [
          { guard: 'laterTerm', target: 'follower', actions: 'appendEntries' },
          { actions: 'refuseEntries' },
        ],
        RequestVote: [
          { guard: 'laterTerm', target: 'follower', actions: 'handleRequestVote' },
          { actions: 'handleRequestVote' },
        ],
        RequestVoteReply: { guard: 'laterTerm', target: 'follower', actions: 'enterTerm' },
        Request: { actions: 'serveRequest' },
      },
    },
  },
});
