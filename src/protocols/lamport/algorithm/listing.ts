/** The algorithm as the page lists it, the usual mistakes in each rule, and its flaws. */
import { defineFlaws, offer, section } from '../../toolkit.ts';
import { onLocal, onReceive, onSend, sentStamp, storedClock } from './clock.ts';

export const listing = [
  section('When a process takes a local step', offer(onLocal, { leftOut: 'clock' })),
  section(
    'When a process sends a message',
    offer(onSend, { leftOut: 'clock' }),
    offer(sentStamp, { leftOut: '0', mistakes: { 'Send first, then count': 'before' } }),
  ),
  section(
    'When a process receives a message',
    offer(onReceive, {
      leftOut: 'clock',
      mistakes: {
        'Do not add 1': 'max(clock, received)',
        'Ignore its own counter': 'received + 1',
        'Add 1 before taking the larger': 'max(clock + 1, received)',
      },
    }),
  ),
  section('When a process crashes', offer(storedClock, { leftOut: '0' })),
  section(
    'When two events are put in order',
    'The smaller number comes first. The names of the processes break a tie.',
  ),
];

export const flaws = defineFlaws([
  {
    id: 'no-merge-on-receipt',
    title: 'Ignore the number in a message',
    rule: 'A receive event gets a larger number than its message carries.',
    source: 'Lamport 1978, rule IR2(b)',
    changes: { 'on-receive': 'clock + 1' },
    breaks: ['clock-condition'],
  },
  {
    id: 'forget-counter',
    title: 'Forget the counter in a crash',
    rule: 'The counter grows with each event of a process. It is kept on disk, so it also grows across a restart.',
    source: 'Lamport 1978, rule IR1',
    changes: { 'stored-clock': '0' },
    breaks: ['clock-condition', 'total-order'],
  },
]);
