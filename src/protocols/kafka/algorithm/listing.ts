/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, section } from '../../../core/sim/define.ts';
import { tracksEligible } from './controller.ts';
import { checksAgain, cutOffset, firstCut, sendsEpoch } from './follower.ts';
import { hasEnoughInSync, mayRejoin, newWatermark, readLimit } from './leader.ts';

export const listing = [
  section(
    'When the leader gets a record',
    offer(hasEnoughInSync, { leftOut: 'true' }),
    'It appends the record. With acks=all, the ack waits until the high watermark has passed it.',
  ),
  section(
    'When the leader gets a fetch',
    offer(newWatermark, { mistakes: { 'Wait for no follower': 'max(ends)' } }),
    offer(mayRejoin, { leftOut: 'true', mistakes: { 'Trust a new leader’s watermark': 'fetched >= watermark' } }),
    'A follower that stays behind for too long leaves the in-sync set. The controller must confirm each change.',
  ),
  section('When a consumer reads', readLimit),
  section(
    'When the controller hears no heartbeat',
    'It removes the broker from the in-sync set.',
    offer(tracksEligible, { leftOut: 'false' }),
    'It replaces a leader by a broker in sync, or else by an eligible one. Any other election is unclean.',
  ),
  section(
    'When a follower gets a new leader',
    firstCut,
    offer(sendsEpoch, { leftOut: 'false' }),
    'If the logs differ, the leader answers with the offset at which that epoch ends in its log.',
    offer(cutOffset, {
      mistakes: { 'Use only the leader’s end': 'leaderEpochEnd', 'Use only its own end': 'myEpochEnd' },
    }),
    offer(checksAgain, { leftOut: 'false' }),
  ),
];

export const flaws = defineFlaws([
  {
    id: 'cut-at-high-watermark',
    title: 'Cut at the high watermark',
    rule: 'A follower truncates its log only where leader epochs show that it differs from the leader’s.',
    source: 'KIP-101',
    changes: { 'first-cut': 'watermark', 'sends-epoch': 'false' },
    breaks: ['acknowledged-survives', 'consumed-survives', 'logs-agree'],
  },
  {
    id: 'one-round-of-epochs',
    title: 'One round of epochs',
    rule: 'A follower goes back epoch by epoch, until it reaches one that the leader has too.',
    source: 'KIP-279',
    changes: { 'cut-offset': 'leaderEpochEnd', 'checks-again': 'false' },
    breaks: ['logs-agree'],
  },
  {
    id: 'last-replica-standing',
    title: 'Trust the last replica in sync',
    rule: 'The controller remembers which replicas have all committed records, and drops one that lost power.',
    source: 'KIP-966',
    changes: { 'tracks-eligible': 'false' },
    breaks: ['acknowledged-survives', 'consumed-survives'],
  },
  {
    id: 'read-past-watermark',
    title: 'Read past the high watermark',
    rule: 'A consumer gets only records below the high watermark.',
    source: 'Kafka documentation, Replication',
    changes: { 'read-limit': 'logEnd' },
    breaks: ['consumed-survives'],
  },
]);
