import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { hasEnoughVotes, voteCounts } from '../../protocols/raft/algorithm/election.ts';
import type { Of } from '../../protocols/raft/algorithm/messages.ts';
import type { RaftContext } from '../../protocols/raft/algorithm/state.ts';
import * as raftStrings from '../../protocols/raft/practice-strings.ts';
import { isStale, settings } from '../../protocols/raft/raft-practice.ts';
import * as strings from './strings.ts';

export const kinds: readonly QuestionKind[] = [
  decision<RaftContext, Of<'RequestVoteReply'>>({
    id: 'election',
    title: strings.electionTitle,
    settings,
    on: 'RequestVoteReply',
    rules: [voteCounts, hasEnoughVotes],
    asks: strings.asksElection,
    why: (step) => (isStale(step) ? raftStrings.isOfOldTerm : strings.whyElection),
    counted: ({ votes }) => votes,
    knows: ({ before }) => ({
      [raftStrings.term]: before.term,
      [strings.votes]: before.votes.join(', '),
      [strings.servers]: before.self.processes.length,
    }),
    carries: ({ event: { payload } }) => ({ [raftStrings.term]: payload.term, [strings.granted]: payload.granted }),
    answer: ({ after }) => after.leader === after.self.id,
  }),
];

export const releasedOrder = ['vote', 'election', 'entries', 'log', 'follower-commit', 'leader-commit'];
