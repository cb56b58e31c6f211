/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, section } from '../../../core/sim/define.ts';
import { errorOf } from './process.ts';

export const listing = [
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
