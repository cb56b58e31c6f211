/** The algorithm as the page lists it, its usual mistakes, and its flaw. */
import { defineFlaws, offer, section } from '../../../core/sim/define.ts';
import { hybridStamp, lamportStamp, laterWins, onReceive } from './replica.ts';

export const listing = [
  section(
    'When a replica gets any message',
    offer(onReceive, { leftOut: 'seen', mistakes: { 'Take the sender’s number': 'received' } }),
  ),
  section(
    'When a client writes, with Lamport timestamps',
    offer(lamportStamp, { mistakes: { 'Use the time of day': 'clock', 'Do not count up': 'seen' } }),
  ),
  section(
    'When a client writes, with hybrid timestamps',
    offer(hybridStamp, { mistakes: { 'Use the time of day': 'clock', 'Do not count up': 'max(clock, seen)' } }),
  ),
  section(
    'When a replica has a write, from a client or another replica',
    offer(laterWins, { mistakes: { 'The last arrival wins': 'true', 'Break no ties': 'arriving > stored' } }),
    'The other write is discarded. A client’s write is confirmed at once, and sent to all other replicas.',
  ),
  section('When the gossip interval ends', 'The replica sends all its data to the next replica in turn.'),
];

export const flaws = defineFlaws([
  {
    id: 'wall-clock-stamps',
    title: 'Use the time of day as timestamp',
    rule: 'A write gets a later timestamp than every write that was seen before it.',
    source: 'Lamport 1978; Kleppmann, chapter 8, Timestamps for ordering events',
    changes: { 'lamport-stamp': 'clock', 'hybrid-stamp': 'clock' },
    breaks: ['later-survives'],
  },
]);
