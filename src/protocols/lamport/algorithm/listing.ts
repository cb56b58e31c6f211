/** The algorithm as the page lists it, with the usual mistakes in each rule. */
import { offer, section } from '../../../core/sim/define.ts';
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
