/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, section } from '../../toolkit.ts';
import { errorOf } from './process.ts';

export const listing = [
  section(
    'Terms and assumptions',
    'Drift: a clock runs faster or slower than true time. At 200 ppm (parts per million), it gains or loses 0.2 ms each second.',
    'Skew: the difference between two clocks at the same moment. It changes when they drift at different rates.',
    'Each clock is set once, at the start. A server assumes a bound on its drift, but does not know the real drift.',
  ),
  section(
    'When a server reads its clock',
    offer(errorOf, { mistakes: { 'Take the larger of the two': 'max(accuracy, drift)' } }),
    'True time should be the reading ± that error. It sends the reading to the next server.',
  ),
  section(
    'When a reading arrives',
    'The server subtracts it from its own clock. The result is the delay plus the skew.',
  ),
];

export const flaws = defineFlaws([
  {
    id: 'ignore-drift',
    title: 'Ignore drift',
    rule: 'The error that a server allows for grows with time, because clocks drift.',
    source: 'Kleppmann, chapter 8, Clock readings have a confidence interval',
    changes: { error: 'accuracy' },
    breaks: ['within-band'],
  },
]);
