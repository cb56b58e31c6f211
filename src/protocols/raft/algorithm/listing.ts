/** Figure 2 as the page lists it, the usual mistakes in each rule, and its flaws. */

import { defineFlaws, offer, section } from '../../toolkit.ts';
import {
  hasEnoughVotes,
  hasRandomTimeout,
  isCurrentCandidate,
  isCurrentLeader,
  isFreeToVote,
  isNewVoter,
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
    'Terms and assumptions',
    'A term is a numbered period that begins with an election and has at most one leader. The other servers are followers or candidates.',
    'Each server has a log of commands. An entry has an index, from 1, and the term in which a leader created it.',
    'A committed entry is final: every later leader has it. A server’s commit index marks the last entry that it knows to be committed.',
    'For each follower, the leader keeps nextIndex, the next entry to send, and matchIndex, up to which their logs are known to match.',
  ),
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
    offer(isNewVoter, { leftOut: 'true', guards: ['makesMajority'] }),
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

/** In the order of the paper; `breaks` is what the flaw's run breaks, all of it. */
export const flaws = defineFlaws([
  {
    id: 'fixed-timeout',
    title: 'Everyone waits equally long',
    rule: 'Election timeouts are random, so that split votes are rare and soon over.',
    source: 'Raft §5.2',
    changes: { 'random-timeout': 'false' },
    breaks: ['leader-elected'],
  },
  {
    id: 'forget-vote',
    title: 'Forget the vote',
    rule: 'A server saves its vote on disk before it sends it.',
    source: 'Raft §5.2, figure 2',
    changes: { 'keeps-vote': 'false' },
    breaks: ['one-vote-a-term', 'election-safety'],
  },
  {
    id: 'count-twice',
    title: 'Count a vote twice',
    rule: 'A candidate counts each voter once, because the network can duplicate a vote.',
    source: 'Raft §5.2',
    changes: { 'count-once': 'true' },
    breaks: ['election-safety'],
  },
  {
    id: 'no-up-to-date-check',
    title: 'Vote for anyone',
    rule: 'A vote goes only to a candidate whose log is at least as up to date as the voter’s.',
    source: 'Raft §5.4.1',
    changes: { 'up-to-date': 'true' },
    breaks: ['leader-completeness', 'state-machine-safety', 'acknowledged-survives'],
  },
  {
    id: 'no-consistency-check',
    title: 'Append without looking',
    rule: 'A follower refuses entries unless it has the one before them, with the same term.',
    source: 'Raft §5.3',
    changes: { 'has-previous': 'true' },
    breaks: ['log-matching', 'state-machine-safety'],
  },
  {
    id: 'leader-drops-entries',
    title: 'Start with a clean log',
    rule: 'A leader keeps its whole log, also what it does not yet know to be committed.',
    source: 'Raft §5.3, figure 3',
    changes: { 'leader-keeps-log': 'false' },
    breaks: ['leader-append-only', 'leader-completeness', 'state-machine-safety', 'acknowledged-survives'],
  },
  {
    id: 'commit-without-majority',
    title: 'Commit alone',
    rule: 'An entry is committed once a majority has it.',
    source: 'Raft §5.3',
    changes: { 'enough-copies': 'true' },
    breaks: ['committed-on-majority', 'leader-completeness', 'state-machine-safety', 'acknowledged-survives'],
  },
  {
    id: 'commit-old-terms',
    title: 'Commit old terms by counting',
    rule: 'A leader commits by counting copies only for entries of its own term.',
    source: 'Raft §5.4.2, figure 8',
    changes: { 'own-term': 'true' },
    breaks: ['leader-completeness', 'state-machine-safety', 'acknowledged-survives'],
    exposedBy: 'figure-8-broken',
  },
]);
