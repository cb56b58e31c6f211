/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, section } from '../../toolkit.ts';
import { correctionOf, durationOf } from './process.ts';

export const listing = [
  section(
    'Terms and assumptions',
    'A worker has two clocks. Its time of day can be set, and then jumps forward or back: a step. Its monotonic clock only counts up.',
  ),
  section(
    'When a job ends',
    durationOf,
    'A job that took longer than its timeout counts as timed out. The next job begins.',
  ),
  section('When the poll interval ends', 'A worker asks the time server for the time.'),
  section(
    'When the reply arrives',
    offer(correctionOf, {
      leftOut: '0ms',
      mistakes: { 'Ignore the delay': 'time - clock', 'Add the whole round trip': 'time + trip - clock' },
    }),
  ),
];

export const flaws = defineFlaws([
  {
    id: 'measure-with-time-of-day',
    title: 'Measure with the time of day',
    rule: 'Durations are measured with the monotonic clock, which nobody can set.',
    source: 'Kleppmann, chapter 8, Monotonic versus time-of-day clocks',
    changes: { duration: 'wall' },
    breaks: ['never-negative'],
  },
]);
