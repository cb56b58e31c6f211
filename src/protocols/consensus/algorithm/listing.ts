/** The algorithm as the page lists it, with the usual mistakes in each rule. */
import { offer, section } from '../../../core/sim/define.ts';
import { acceptPromises, keepsPromise, mayAccept, mayPromise, newPromise, storedBallot } from './acceptor.ts';
import { adoptsValue, backsOff, keepsBallot, keepsReport, nextRound, replyCounts } from './proposer.ts';
import { hasEnoughAccepts, hasEnoughPromises } from './quorum.ts';

export const listing = [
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
    'Its promise reports what it has accepted. Otherwise it refuses.',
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
