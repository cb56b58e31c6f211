/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, section } from '../../toolkit.ts';
import { acceptPromises, keepsPromise, mayAccept, mayPromise, newPromise, storedBallot } from './acceptor.ts';
import { adoptsValue, backsOff, keepsBallot, keepsReport, nextRound, ownIsRequested, replyCounts } from './proposer.ts';
import { hasEnoughAccepts, hasEnoughPromises } from './quorum.ts';

export const listing = [
  section(
    'Terms and assumptions',
    'Proposers suggest values, acceptors vote on them, and learners find out which one is chosen. Processes may crash, but do not lie.',
    'A ballot numbers one attempt, and a proposal is a ballot with a value. Ballots compare by round, then by proposer.',
    'By promising a ballot, an acceptor commits itself to accept no lower one. Any two majorities share an acceptor.',
  ),
  section(
    'When a proposer starts or times out',
    offer(nextRound, { mistakes: { 'Use the same round again': '1' } }),
    'The round and its name make its ballot. It sends Prepare to all acceptors.',
  ),
  section(
    'When an acceptor gets Prepare',
    offer(mayPromise, {
      leftOut: 'true',
      mistakes: { 'Compare with the accepted ballot': 'ballot >= accepted', 'Promise only once': 'promised = none' },
    }),
    offer(newPromise, { leftOut: 'promised' }),
    'Its promise reports the last proposal that it has accepted. If it may not promise, it refuses.',
  ),
  section(
    'When a proposer gets any answer',
    offer(replyCounts, { leftOut: 'true', guards: ['isCurrent'] }),
    offer(backsOff, { leftOut: 'false', guards: ['neverBacksOff'] }),
  ),
  section(
    'When a proposer gets a promise',
    offer(keepsReport, { mistakes: { 'Keep the first report': 'kept = none', 'Keep the last report': 'true' } }),
    offer(hasEnoughPromises, {
      leftOut: 'true',
      mistakes: { 'One promise is enough': 'promises >= 1', 'Wait for all acceptors': 'promises = acceptors' },
      guards: ['hasPromises'],
    }),
    offer(adoptsValue, { leftOut: 'false' }),
    ownIsRequested,
    'It sends Accept to all acceptors, also to those that have not promised.',
  ),
  section(
    'When an acceptor gets Accept',
    offer(mayAccept, {
      leftOut: 'true',
      mistakes: {
        'Compare with the accepted ballot': 'ballot >= accepted',
        'Demand a higher ballot': 'ballot > promised',
        'Accept only once': 'ballot >= promised and accepted = none',
      },
    }),
    'If so, it accepts, and tells the proposer and the learners. Otherwise it refuses.',
    offer(acceptPromises, { leftOut: 'false' }),
  ),
  section(
    'When a proposer or learner gets Accepted',
    offer(hasEnoughAccepts, {
      mistakes: { 'One acceptance is enough': 'accepts >= 1', 'Wait for all acceptors': 'accepts = acceptors' },
      guards: ['isChosen'],
    }),
  ),
  section(
    'When a process crashes',
    offer(keepsPromise, { leftOut: 'false' }),
    offer(storedBallot, { leftOut: 'none', mistakes: { 'Store one ballot for both': 'promised' } }),
    offer(keepsBallot, { leftOut: 'false' }),
  ),
];

export const flaws = defineFlaws([
  {
    id: 'forget-promise',
    title: 'Promises in memory only',
    rule: 'An acceptor writes a promise to stable storage before it answers, so that a crash does not undo it.',
    source: 'Lamport, Paxos Made Simple, 2001, §2.5',
    changes: { 'keeps-promise': 'false' },
    breaks: ['promise-kept', 'chosen-for-good', 'agreement'],
  },
  {
    id: 'ignore-accepted',
    title: 'Ignore the reported value',
    rule: 'A proposer proposes the value of the highest ballot that a promise reports, and its own only if none is reported.',
    source: 'Lamport, Paxos Made Simple, 2001, P2c',
    changes: { 'adopts-value': 'false' },
    breaks: ['chosen-for-good', 'agreement'],
  },
  {
    id: 'invent-value',
    title: 'Propose a value that nobody requested',
    rule: 'A proposer that is free to choose proposes a value that a client has requested.',
    source: 'Lamport, Paxos Made Simple, 2001, §2.1',
    changes: { 'own-is-requested': 'false' },
    breaks: ['validity'],
  },
  {
    id: 'minority-quorum',
    title: 'Decide with less than a majority',
    rule: 'A value is chosen by a majority of acceptors: any two majorities have one in common.',
    source: 'Lamport, Paxos Made Simple, 2001, §2.2',
    changes: {
      'enough-promises': 'promises >= max(1, floor(acceptors / 2))',
      'enough-accepts': 'accepts >= max(1, floor(acceptors / 2))',
    },
    breaks: ['agreement'],
  },
  {
    id: 'no-back-off',
    title: 'No back-off after a refusal',
    rule: 'A proposer that was refused waits for a random time, so that one of two competing proposers can finish.',
    source: 'Lamport, Paxos Made Simple, 2001, §2.4; Fischer, Lynch, Paterson 1985',
    changes: { 'backs-off': 'false' },
    breaks: ['termination'],
  },
  {
    id: 'accept-is-no-promise',
    title: 'Accept without promising',
    rule: 'An acceptor that accepts a proposal also promises its ballot, even if it saw no Prepare for it.',
    source: 'Lamport, Paxos Made Simple, 2001, §2.2',
    changes: { 'accept-promises': 'false' },
    breaks: ['chosen-for-good', 'agreement'],
  },
]);
