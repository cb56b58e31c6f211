/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, section } from '../../toolkit.ts';
import { tracksEligible } from './controller.ts';
import { checksAgain, cutOffset, firstCut, sendsEpoch } from './follower.ts';
import { hasEnoughInSync, mayRejoin, newWatermark, readLimit } from './leader.ts';

export const listing = [
  section(
    'Terms and assumptions',
    'Producers append records to a log, and consumers read them. A record’s offset is its place in the log, from 0. The log’s end is the next free offset.',
    'Each server, called a broker, has a replica of the log. One is the leader, and the others are followers.',
    'The in-sync set (ISR) is the leader and the followers that keep up with it. The high watermark is the offset before which all of them have every record.',
    'A controller chooses the leader. Each election begins a new epoch, and every record carries the number of the epoch in which it was appended.',
  ),
  section(
    'When the leader gets a record',
    offer(hasEnoughInSync, { leftOut: 'true' }),
    'It appends the record. With acks=all, it acknowledges the record once the high watermark has passed it. With acks=1 it does so at once, and with acks=0 never.',
  ),
  section(
    'When the leader gets a fetch',
    'In a fetch, a follower asks for the records from its own log end on. So the leader learns how far that log goes.',
    offer(newWatermark, { mistakes: { 'Wait for no follower': 'max(ends)' } }),
    offer(mayRejoin, { leftOut: 'true', mistakes: { 'Trust a new leader’s watermark': 'fetched >= watermark' } }),
    'A follower that stays behind for too long leaves the in-sync set. The controller must confirm each change.',
  ),
  section('When a consumer reads', readLimit),
  section(
    'When the controller hears no heartbeat from a broker',
    'It removes the broker from the in-sync set.',
    offer(tracksEligible, { leftOut: 'false' }),
    'A broker that returns from a crash is refused until its old session has run out. It may have lost records, so it is then neither in sync nor eligible. Only the option trustFlushedLogs makes an exception.',
    'It replaces a leader by a broker in sync, or else by an eligible one. Such a broker has every committed record.',
    'Electing any other broker is called unclean, and can lose committed records.',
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
