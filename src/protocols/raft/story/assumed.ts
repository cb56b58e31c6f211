/** What Raft's sentences take for granted, and a changed rule can undo. */

import { fewest } from '../../toolkit.ts';
import {
  hasEnoughVotes,
  isCurrentCandidate,
  isCurrentLeader,
  isFreeToVote,
  isNewVoter,
  isUpToDate,
  voteCounts,
} from '../algorithm/election.ts';
import { ignoresCandidate } from '../algorithm/extensions/check-quorum.ts';
import { ignoresOutsider } from '../algorithm/extensions/membership.ts';
import { grantsPreVote, preVoteCounts } from '../algorithm/extensions/pre-vote.ts';
import { voterCount } from '../algorithm/quorum.ts';
import {
  hasAppliedSeen,
  hasOwnCommit,
  isLeaseValid,
  isReadConfirmed,
  keepsPromise,
  preparesReads,
} from '../algorithm/reads.ts';
import { deletesRest, hasEnoughCopies, hasPrevious, newMatchIndex, replyCounts } from '../algorithm/replication.ts';
import { isLaterTerm, keepsLog, keepsTerm, type RaftContext } from '../algorithm/state.ts';

/** These decide who leads, and for how long. */
export const ELECTION_RULES = [
  isLaterTerm,
  isCurrentCandidate,
  isFreeToVote,
  isUpToDate,
  voteCounts,
  isNewVoter,
  hasEnoughVotes,
  isCurrentLeader,
  keepsTerm,
  grantsPreVote,
  preVoteCounts,
  ignoresCandidate,
  ignoresOutsider,
];

/** With these, a read is as fresh as the option `reads` promises. */
export const READ_RULES = [preparesReads, hasOwnCommit, isReadConfirmed, isLeaseValid, keepsPromise, hasAppliedSeen];

/** With these, a follower has what its leader counts for it. */
export const COPY_RULES = [isCurrentLeader, hasPrevious, deletesRest, replyCounts, newMatchIndex, keepsLog];

/** Whether the rule asks for just a majority. A sentence may say so before the rule has ever decided. */
export function needsMajority(state: RaftContext, of: 'votes' | 'copies'): boolean {
  if (of === 'votes' && isNewVoter(state, { counted: true })) return false;
  const servers = voterCount(state);
  const isEnough = (count: number) =>
    of === 'votes'
      ? hasEnoughVotes(state, { votes: count, servers })
      : hasEnoughCopies(state, { copies: count, servers });
  return fewest(servers, isEnough) === Math.floor(servers / 2) + 1;
}
