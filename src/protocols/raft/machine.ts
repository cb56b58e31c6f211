/** A Raft process as a statechart: roles are states, the rules of figure 2 are its guards and actions. */
import { chart } from '../../sim/define/chart.ts';
import {
  becomeLeader,
  countVote,
  electionTimeout,
  grantsVote,
  handleRequestVote,
  startElection,
  winsWith,
} from './election.ts';
import type { Of, RaftEvent } from './messages.ts';
import { isPromised } from './reads.ts';
import {
  appendEntries,
  broadcast,
  handleAppendEntriesReply,
  redirect,
  refuseEntries,
  serveRequest,
} from './replication.ts';
import { createContext, enterTerm, type RaftContext } from './state.ts';

export const raftProcess = chart<RaftContext, RaftEvent>(createContext)({
  id: 'raft',
  delays: {
    electionTimeout,
    heartbeat: (state) => state.self.options.heartbeat,
  },
  guards: {
    laterTerm: (state, { payload }: Exclude<RaftEvent, Of<'Request'>>) => payload.term > state.term,
    currentOrLaterTerm: (state, event: Of<'AppendEntries'>) => event.payload.term >= state.term,
    grantsVote,
    isPromised,
    makesMajority: winsWith,
  },
  actions: {
    startElection,
    handleRequestVote,
    countVote,
    becomeLeader: (state, event: Of<'RequestVoteReply'>) => becomeLeader(countVote(state, event)[0], event),
    enterTerm: (state, event: Of<'RequestVoteReply' | 'AppendEntriesReply'>) => [
      enterTerm(state, event.payload.term),
      [],
    ],
    appendEntries,
    refuseEntries,
    sendHeartbeats: broadcast,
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
