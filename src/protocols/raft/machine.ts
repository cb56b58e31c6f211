/** A Raft process as a statechart: roles are states, the rules of figure 2 are its guards and actions. */
import { setup } from 'xstate';
import { actions } from '../../sim/actor.ts';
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
import { createContext, type Outcome, type RaftContext, type RaftInput } from './state.ts';
import { enterTerm } from './term.ts';

const chart = setup({
  types: {} as { context: RaftContext; events: RaftEvent; input: RaftInput },
  delays: {
    electionTimeout: ({ context }) => electionTimeout(context),
    heartbeat: ({ context }) => context.self.options.heartbeat,
  },
  guards: {
    laterTerm: ({ context, event }) => event.type !== 'Request' && event.payload.term > context.term,
    currentOrLaterTerm: ({ context, event }) => event.type === 'AppendEntries' && event.payload.term >= context.term,
    grantsVote: ({ context, event }) => event.type === 'RequestVote' && grantsVote(context, event),
    isPromised: ({ context, event }) => isPromised(context, event),
    makesMajority: ({ context, event }) => event.type === 'RequestVoteReply' && winsWith(context, event),
  },
  actions: actions({
    startElection,
    handleRequestVote,
    countVote,
    becomeLeader: (context: RaftContext, event: Of<'RequestVoteReply'>) =>
      becomeLeader(countVote(context, event)[0], event),
    enterTerm: (context: RaftContext, event: Of<'RequestVoteReply' | 'AppendEntriesReply'>): Outcome => [
      enterTerm(context, event.payload.term),
      [],
    ],
    appendEntries,
    refuseEntries,
    sendHeartbeats: broadcast,
    handleAppendEntriesReply,
    serveRequest,
    redirect,
  }),
});

export const raftProcess = chart.createMachine({
  id: 'raft',
  context: ({ input }) => createContext(input),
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
