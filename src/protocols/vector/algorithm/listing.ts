/** The algorithm as the page lists it, with the usual mistakes in each rule. */
import { offer, section } from '../../../core/sim/define.ts';
import { onLocal, onReceive, onSend, sentStamp, storedClock } from './clock.ts';

export const listing = [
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
