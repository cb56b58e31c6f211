/** The algorithm as the page lists it, the usual mistakes in each rule, and its flaws. */
import { defineFlaws, offer, section } from '../../toolkit.ts';
import { onLocal, onReceive, onSend, sentStamp, storedClock } from './clock.ts';

export const listing = [
  section(
    'Terms and assumptions',
    'Each process keeps a vector with one counter for every process. All counters start at 0.',
  ),
  section(
    'When a process takes a local step',
    offer(onLocal, { leftOut: 'clock', mistakes: { 'Add 1 to every counter': 'clock + 1' } }),
  ),
  section(
    'When a process sends a message',
    offer(onSend, { leftOut: 'clock' }),
    offer(sentStamp, { mistakes: { 'Send first, then count': 'before', 'Send only its own counter': 'own * unit' } }),
  ),
  section(
    'When a process receives a message',
    offer(onReceive, {
      leftOut: 'clock',
      mistakes: {
        'Ignore the vector in the message': 'clock + unit',
        'Ignore its own vector': 'received + unit',
        'Add the two vectors': 'clock + received + unit',
        'Add 1 to every counter': 'max(clock, received) + 1',
      },
    }),
  ),
  section(
    'When a process crashes',
    offer(storedClock, { leftOut: '0 * clock', mistakes: { 'Store only its own counter': 'own * unit' } }),
  ),
  section(
    'When two events are compared',
    'One counts as earlier if none of its counters is larger, and at least one is smaller.',
    'If neither is earlier, they count as concurrent.',
  ),
];

export const flaws = defineFlaws([
  {
    id: 'no-increment-on-receipt',
    title: 'Do not count receive events',
    rule: 'A receive event counts too: it adds 1 to the receiver’s own counter.',
    source: 'Mattern 1989, vector time',
    changes: { 'on-receive': 'max(clock, received)' },
    breaks: ['before-is-less', 'less-is-before'],
  },
  {
    id: 'forget-vector',
    title: 'Forget the vector in a crash',
    rule: 'The vector is kept on disk, so that no counter goes back after a restart.',
    source: 'Mattern 1989, vector time',
    changes: { 'stored-clock': '0 * clock' },
    breaks: ['before-is-less', 'less-is-before'],
  },
]);
