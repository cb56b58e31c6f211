/** The algorithm as the page lists it, its usual mistakes, and its flaw. */

import { defineFlaws, offer, onlyWith, section } from '../../toolkit.ts';
import { laterPairWins, receiveCount, receiveTime, sendCount, sendTime } from './hlc.ts';
import { hybridStamp, lamportStamp, laterWins, onReceive } from './replica.ts';

const stamps = (...values: readonly string[]) => ({ option: 'stamps', values });

export const listing = [
  section(
    'When a client writes',
    'Any replica accepts the write, and gives it a timestamp. It confirms the write at once, and sends it to all other replicas.',
    'Of two writes to one key, a replica keeps one and discards the other.',
    'Every message, also a client’s, carries the highest timestamp that its sender has seen.',
  ),
  section('When the gossip interval ends', 'The replica sends all its data to the next replica in turn.'),
  ...onlyWith(
    stamps('lamport', 'hybrid'),
    section(
      'When a replica gets any message',
      offer(onReceive, { leftOut: 'seen', mistakes: { 'Take the sender’s number': 'received' } }),
    ),
  ),
  ...onlyWith(
    stamps('lamport'),
    section(
      'Lamport clock: when a client writes',
      offer(lamportStamp, { mistakes: { 'Use the time of day': 'clock', 'Do not count up': 'seen' } }),
    ),
  ),
  ...onlyWith(
    stamps('hybrid'),
    section(
      'Naive hybrid clock: when a client writes',
      offer(hybridStamp, { mistakes: { 'Use the time of day': 'clock', 'Do not count up': 'max(clock, seen)' } }),
      'With more than one write per tick, the timestamps run ever further ahead of all clocks. So the paper rejects this clock.',
    ),
  ),
  ...onlyWith(
    stamps('lamport', 'hybrid'),
    section(
      'When a replica has a write, from a client or another replica',
      offer(laterWins, { mistakes: { 'The last arrival wins': 'true', 'Break no ties': 'arriving > stored' } }),
    ),
  ),
  ...onlyWith(
    stamps('hlc'),
    section(
      'Hybrid logical clock (HLC): when a replica gets any message',
      'Its clock is a pair (l, c): the highest time of day that it has heard of, and a counter.',
      offer(receiveTime, {
        mistakes: {
          'Ignore the message’s time': 'max(myTime, clock)',
          'Add 1, as the naive clock does': 'max(max(myTime, sentTime) + 1, clock)',
        },
      }),
      offer(receiveCount, {
        leftOut: '0',
        mistakes: { 'Ignore the message’s counter': 'if newTime = myTime then myCount + 1 else 0' },
      }),
      'If the message is a client’s write, the new pair is its timestamp.',
    ),
    section('HLC: before a replica gossips', sendTime, sendCount),
    section(
      'HLC: when a replica has two writes to one key',
      offer(laterPairWins, {
        mistakes: { 'Ignore the counters': 'time > storedTime or time = storedTime and replica > myReplica' },
      }),
    ),
  ),
];

export const flaws = defineFlaws([
  {
    id: 'wall-clock-stamps',
    title: 'Use the time of day as timestamp',
    rule: 'A write gets a later timestamp than every write that was seen before it.',
    source: 'Lamport 1978; Kleppmann, chapter 8, Timestamps for ordering events',
    changes: { 'lamport-stamp': 'clock', 'hybrid-stamp': 'clock', 'hlc-time': 'clock' },
    breaks: ['later-survives'],
  },
]);
