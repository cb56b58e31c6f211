/** The listing and the flaws beyond figure 2: reads, PreVote, CheckQuorum and membership. */

import { defineFlaws, offer, onlyWith, section } from '../../toolkit.ts';
import { sendsSeen } from './client.ts';
import { ignoresCandidate, stepsDownAlone } from './extensions/check-quorum.ts';
import {
  changesDirectly,
  commitsBeforeChange,
  ignoresOutsider,
  isCaughtUp,
  isPreviousDone,
} from './extensions/membership.ts';
import { answersPreVote, grantsPreVote, preVoteCounts, takesRefusalTerm } from './extensions/pre-vote.ts';
import {
  checksRead,
  hasAppliedSeen,
  hasOwnCommit,
  isLeaseValid,
  isReadConfirmed,
  keepsPromise,
  preparesReads,
} from './reads.ts';

export const extensionListing = [
  section(
    'When the leader gets a read',
    offer(checksRead, { leftOut: 'false' }),
    'By default a read goes through the log, like a write. The option “Reads” chooses another check, or none.',
  ),
  ...onlyWith(
    { option: 'reads', values: ['read-index', 'lease'] },
    section(
      'When a new leader prepares for reads',
      offer(preparesReads, { leftOut: 'false' }),
      offer(hasOwnCommit, { leftOut: 'true' }),
    ),
    section(
      'When the leader confirms a read',
      'It sends a round of heartbeats, and checks this rule at each answer.',
      offer(isReadConfirmed, { leftOut: 'true', mistakes: { 'Count earlier heartbeats': 'answeredRound > 0' } }),
      'If so, it answers the client from its own state.',
    ),
  ),
  ...onlyWith(
    { option: 'reads', values: ['lease'] },
    section(
      'When heartbeats renew the lease',
      offer(keepsPromise, { leftOut: 'false' }),
      offer(isLeaseValid, {
        leftOut: 'true',
        mistakes: { 'Leave no margin': 'elapsed < lease', 'Go by the time of day': 'wallElapsed < lease - margin' },
      }),
    ),
  ),
  ...onlyWith(
    { option: 'reads', values: ['pinned-follower'] },
    section(
      'When a client reads from a follower',
      offer(sendsSeen, { leftOut: 'false' }),
      offer(hasAppliedSeen, { leftOut: 'true' }),
    ),
  ),
  ...onlyWith(
    { option: 'preVote', values: [true] },
    section(
      'When a server is asked for a pre-vote',
      'The sender has timed out, but keeps its term. It asks whether it would win the next one.',
      offer(answersPreVote, { mistakes: { 'Drop requests of old terms': 'term >= currentTerm' } }),
      offer(grantsPreVote, { mistakes: { 'Say yes despite a leader': 'term > currentTerm and upToDate' } }),
      'Its own term and vote stay. A yes names the term in the request, and a no names its own.',
    ),
    section(
      'When a pre-candidate gets an answer',
      offer(takesRefusalTerm, {
        leftOut: 'false',
        mistakes: { 'Take the term of a yes too': 'term > currentTerm' },
        guards: ['refusedInLaterTerm'],
      }),
      offer(preVoteCounts, {
        mistakes: { 'Expect the current term': 'granted and term = currentTerm' },
        guards: ['wouldWin', 'isNewPreVote'],
      }),
      'With enough of them to be elected, it starts the real election.',
    ),
  ),
  ...onlyWith(
    { option: 'checkQuorum', values: [true] },
    section(
      'When no majority answers the leader in time',
      offer(stepsDownAlone, { leftOut: 'false', guards: ['lostMajority'] }),
    ),
    section(
      'Before a server considers a request for its vote',
      offer(ignoresCandidate, { leftOut: 'false', guards: ['hearsLeader'] }),
    ),
  ),
  ...onlyWith(
    { option: 'spares', values: 'positive', operations: ['add', 'remove', 'reconfigure'] },
    section(
      'Before the leader changes the voters',
      offer(isPreviousDone, { leftOut: 'true', guards: ['mayReconfigure'] }),
      offer(commitsBeforeChange, { leftOut: 'false', guards: ['needsOwnEntry', 'mayReconfigure'] }),
      offer(isCaughtUp, { leftOut: 'true', guards: ['mayReconfigure'] }),
    ),
    section(
      'When the leader changes the voters',
      offer(changesDirectly, { leftOut: 'true' }),
      'A larger change takes one entry for each server. Joint consensus always takes two: old and new voters together, then the new alone.',
      'A server uses a configuration as soon as it is in its log.',
    ),
    section(
      'When a candidate is not a known voter',
      offer(ignoresOutsider, { leftOut: 'false', guards: ['isFromOutsider'] }),
    ),
  ),
];

export const extensionFlaws = defineFlaws([
  {
    id: 'leader-reads-locally',
    title: 'The leader reads alone',
    rule: 'Before it answers a read, a leader checks with a majority that it still leads.',
    source: 'Raft §8',
    changes: { 'checks-read': 'false' },
    breaks: ['linearizable'],
    exposedBy: 'stale-leader-reads',
  },
  {
    id: 'forget-session',
    title: 'Forget what was seen',
    rule: 'A client says how much it has seen, and a follower catches up before it answers.',
    source: 'Ongaro’s dissertation §6.4; Terry et al. 1994',
    changes: { 'sends-seen': 'false' },
    breaks: ['reads-in-order'],
    exposedBy: 'session-forgotten',
  },
  {
    id: 'switch-at-once',
    title: 'Switch the configuration at once',
    rule: 'Old and new majorities must overlap: change one server, or use joint consensus.',
    source: 'Raft §6, figure 10',
    changes: { 'direct-change': 'true' },
    breaks: ['election-safety', 'leader-completeness'],
  },
  {
    id: 'change-before-commit',
    title: 'Change members before committing',
    rule: 'A leader changes the configuration only after it has committed an entry of its own term.',
    source: 'Ongaro, “bug in single-server membership changes”, raft-dev, 2015',
    changes: { 'commit-before-change': 'false' },
    breaks: ['leader-completeness', 'state-machine-safety'],
  },
]);
