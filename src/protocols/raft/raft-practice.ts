import type { Given, PracticeSetting, PracticeSituation, QuestionKind } from '../toolkit.ts';
import { decision, fieldOf, joined } from '../toolkit.ts';
import { isCurrentCandidate, isCurrentLeader, isFreeToVote, isUpToDate } from './algorithm/election.ts';
import { termsOf } from './algorithm/log.ts';
import type { Of } from './algorithm/messages.ts';
import {
  deletesRest,
  followerCommit,
  hasEnoughCopies,
  hasPrevious,
  isOfOwnTerm,
  replyCounts,
} from './algorithm/replication.ts';
import type { RaftContext } from './algorithm/state.ts';
import * as strings from './practice-strings.ts';

/** Each server's term, vote and log, as partitions can leave them. */
const STARTS = [
  [
    [1, 'S1', '1,1,1,1'],
    [2, 'S2', '1,1,2'],
    [2, 'S2', '1,1'],
  ],
  [
    [3, 'S1', '1,3'],
    [2, 'S2', '1,2,2,2'],
    [3, 'S1', '1'],
  ],
  [
    [4, 'S1', '1,1,4,4'],
    [4, 'S1', '1,1,4'],
    [2, 'S3', '1,1,2,2,2'],
    [3, 'S4', '1,1,3'],
    [4, 'S1', '1,1'],
  ],
  [
    [1, 'S1', '1,1,1'],
    [3, 'S4', '1'],
    [2, 'S3', '1,2,2'],
    [3, 'S4', '1,3'],
    [3, 'S4', '1'],
  ],
] as const;

/** Quick elections and few heartbeats give many terms in few events. With small batches, entries arrive in parts. */
export const settings = STARTS.map(
  (servers): PracticeSetting => ({
    text: `raft processes=${servers.length} clients=2 duration=900ms
      network delay=5..40ms duplicate=10%
      set electionTimeout=100..160ms heartbeat=70ms batch=2 requestTimeout=100ms
      ${servers.map(([term, vote, log], place) => `initial S${place + 1} term=${term} votedFor=${vote} log=${log}`).join('\n')}
      @100ms C1 write x=a
      @200ms C2 write x=b`,
    faults: ['partition', 'partition', 'slow'],
  }),
);

export function isStale({
  before,
  event,
}: PracticeSituation<RaftContext, { readonly payload: { readonly term: number } }>): boolean {
  return event.payload.term < before.term;
}

function termAndLog({ term, log }: RaftContext): Given {
  return { [strings.term]: term, [strings.log]: { cells: termsOf(log), first: 1 } };
}

function entriesIn({ payload }: Of<'AppendEntries'>): Given {
  return {
    [strings.term]: payload.term,
    [strings.prevIndex]: payload.prevIndex,
    [strings.prevTerm]: payload.prevTerm,
    [strings.entries]: { cells: payload.entries.map(({ term }) => term), first: payload.prevIndex + 1 },
  };
}

export const kinds: readonly QuestionKind[] = [
  decision<RaftContext, Of<'RequestVote'>>({
    id: 'vote',
    title: strings.voteTitle,
    settings,
    on: 'RequestVote',
    rules: [isCurrentCandidate, isFreeToVote, isUpToDate],
    asks: strings.asksVote,
    why: ({ before, event }) => joined([event.payload.term > before.term && strings.takesLaterTerm, strings.whyVote]),
    knows: ({ before }) => ({ ...termAndLog(before), [strings.votedFor]: before.votedFor }),
    carries: ({ event: { payload } }) => ({
      [strings.term]: payload.term,
      [strings.lastIndex]: payload.lastIndex,
      [strings.lastTerm]: payload.lastTerm,
    }),
    answer: ({ events }) => fieldOf(events, 'RequestVoteReply', 'granted'),
  }),
  decision<RaftContext, Of<'AppendEntries'>>({
    id: 'entries',
    title: strings.entriesTitle,
    settings,
    on: 'AppendEntries',
    rules: [isCurrentLeader, hasPrevious],
    asks: strings.asksEntries,
    why: (step) => (isStale(step) ? strings.isOfOldTerm : strings.whyEntries),
    where: ({ event }) => event.payload.prevIndex > 0,
    knows: ({ before }) => termAndLog(before),
    carries: ({ event }) => entriesIn(event),
    answer: ({ events }) => fieldOf(events, 'AppendEntriesReply', 'success'),
  }),
  decision<RaftContext, Of<'AppendEntries'>>({
    id: 'log',
    title: strings.logTitle,
    settings,
    on: 'AppendEntries',
    rules: [isCurrentLeader, hasPrevious, deletesRest],
    asks: strings.asksLog,
    why: ({ events }) => (fieldOf(events, 'AppendEntriesReply', 'success') ? strings.whyLog : strings.whyLogStays),
    takes: 'list',
    where: ({ event }) => event.payload.entries.length > 0,
    knows: ({ before }) => termAndLog(before),
    carries: ({ event }) => entriesIn(event),
    answer: ({ after }) => termsOf(after.log),
    balances: ({ before, after }) => String(termsOf(after.log)) !== String(termsOf(before.log)),
  }),
  decision<RaftContext, Of<'AppendEntries'>>({
    id: 'follower-commit',
    title: strings.followerCommitTitle,
    settings,
    on: 'AppendEntries',
    rules: [followerCommit],
    asks: strings.asksFollowerCommit,
    why: strings.whyFollowerCommit,
    takes: 'number',
    // A commit index never falls, which the rule leaves to its caller.
    where: ({ before, facts: { leaderCommit, lastNewIndex } }) =>
      leaderCommit !== lastNewIndex && Math.min(Number(leaderCommit), Number(lastNewIndex)) > before.commitIndex,
    knows: ({ before }) => ({ ...termAndLog(before), [strings.commitIndex]: before.commitIndex }),
    carries: ({ event }) => ({ ...entriesIn(event), [strings.leaderCommit]: event.payload.commit }),
    balances: ({ facts }) => Number(facts.leaderCommit) > Number(facts.lastNewIndex),
  }),
  decision<RaftContext, Of<'AppendEntriesReply'>>({
    id: 'leader-commit',
    title: strings.leaderCommitTitle,
    settings,
    on: 'AppendEntriesReply',
    rules: [replyCounts, hasEnoughCopies, isOfOwnTerm],
    asks: strings.asksLeaderCommit,
    why: (step) => (isStale(step) ? strings.isOfOldTerm : strings.whyLeaderCommit),
    takes: 'number',
    where: ({ before, event: { payload }, facts }) =>
      payload.success && payload.match > before.commitIndex && ('copies' in facts || payload.term !== before.term),
    knows: ({ before }) => {
      const { self, commitIndex, matchIndex } = before;
      const matches = self.peers.map((id) => [strings.matchIndexOf(id), matchIndex[self.processes.indexOf(id)]]);
      return { ...termAndLog(before), [strings.commitIndex]: commitIndex, ...Object.fromEntries(matches) };
    },
    carries: ({ event: { payload } }) => ({ [strings.term]: payload.term, [strings.successUpTo]: payload.match }),
    answer: ({ after }) => after.commitIndex,
    balances: ({ before, after }) => after.commitIndex > before.commitIndex,
  }),
];
