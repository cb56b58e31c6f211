/** The algorithm as the page lists it, with the usual mistakes in each rule. */
import { offer, section } from '../../../core/sim/define.ts';
import {
  hasEnoughVotes,
  hasRandomTimeout,
  isCurrentCandidate,
  isCurrentLeader,
  isFreeToVote,
  isUpToDate,
  leaderKeepsLog,
  voteCounts,
} from './election.ts';
import {
  deletesRest,
  followerCommit,
  hasEnoughCopies,
  hasPrevious,
  isOfOwnTerm,
  newMatchIndex,
  replyCounts,
  stepBack,
} from './replication.ts';
import { isLaterTerm, keepsLog, keepsTerm, keepsVote } from './state.ts';

export const listing = [
  section(
    'When a server’s message arrives',
    offer(isLaterTerm, {
      leftOut: 'false',
      mistakes: { 'Start anew in the same term too': 'term >= currentTerm' },
      guards: ['laterTerm'],
    }),
    'If so, the server takes that term, clears its vote and becomes a follower.',
  ),
  section(
    'When the election timer runs out',
    'The server raises its term, votes for itself and asks the others for votes.',
    offer(hasRandomTimeout, { leftOut: 'false' }),
  ),
  section(
    'When a server is asked for its vote',
    offer(isCurrentCandidate, { leftOut: 'true', guards: ['grantsVote'] }),
    offer(isFreeToVote, { leftOut: 'true', guards: ['grantsVote'] }),
    offer(isUpToDate, {
      leftOut: 'true',
      mistakes: {
        'Compare only the lengths': 'lastIndex >= myLastIndex',
        'Compare only the last terms': 'lastTerm >= myLastTerm',
        'Demand a better log': 'lastTerm > myLastTerm or lastTerm = myLastTerm and lastIndex > myLastIndex',
      },
      guards: ['grantsVote'],
    }),
    'If all three hold, it votes yes and restarts its election timer. Otherwise it answers no.',
  ),
  section(
    'When a candidate gets a vote',
    offer(voteCounts, {
      mistakes: { 'Count votes of old terms': 'granted', 'Count every answer': 'term = currentTerm' },
      guards: ['makesMajority'],
    }),
    offer(hasEnoughVotes, {
      mistakes: { 'One vote less is enough': 'votes + 1 > servers / 2', 'Wait for all servers': 'votes = servers' },
      guards: ['makesMajority'],
    }),
    offer(leaderKeepsLog, { leftOut: 'false' }),
    'A leader appends the clients’ commands, and sends entries or heartbeats to all.',
  ),
  section(
    'When entries or a heartbeat arrive',
    offer(isCurrentLeader, { leftOut: 'true', guards: ['currentOrLaterTerm'] }),
    'If so, the server follows that leader and restarts its election timer.',
    offer(hasPrevious, { leftOut: 'true', mistakes: { 'Check only the index': 'prevIndex <= myLastIndex' } }),
    'It refuses unless both hold.',
    offer(deletesRest, { leftOut: 'false', mistakes: { 'Always delete the rest': 'true' } }),
    'It appends the entries that it lacks.',
    offer(followerCommit, {
      mistakes: {
        'Take the leader’s commit index': 'leaderCommit',
        'Stop only at the end of the log': 'min(leaderCommit, myLastIndex)',
      },
    }),
  ),
  section(
    'When the leader gets an answer',
    offer(replyCounts, { leftOut: 'true' }),
    offer(stepBack, { leftOut: 'nextIndex' }),
    offer(newMatchIndex, { mistakes: { 'Take the end of the leader’s log': 'myLastIndex' } }),
    offer(hasEnoughCopies, { leftOut: 'true', mistakes: { 'Wait for all servers': 'copies = servers' } }),
    offer(isOfOwnTerm, { leftOut: 'true' }),
    'If both hold, it commits the entry and all before it. Servers apply committed entries in order, and the leader answers the client.',
  ),
  section(
    'When a server crashes',
    offer(keepsTerm, { leftOut: 'false' }),
    offer(keepsVote, { leftOut: 'false' }),
    offer(keepsLog, { leftOut: 'false' }),
  ),
];
