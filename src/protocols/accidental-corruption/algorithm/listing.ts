/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, onlyWith, section } from '../../toolkit.ts';
import { comparesAnswers, isCorrectable, isIntact, isMajority, isPlausible } from './process.ts';

export const listing = [
  section(
    'When the client’s interval ends',
    'It asks all servers. Each answers with its time and a checksum: a number computed from the answer, which reveals damage on the way.',
  ),
  section(
    'When an answer arrives',
    offer(isIntact, { leftOut: 'true' }),
    offer(isPlausible, { leftOut: 'true', mistakes: { 'Check only one side': 'clock - time <= plausible' } }),
    'If both hold, the answer is valid. Otherwise the client rejects it.',
  ),
  ...onlyWith(
    { option: 'code', values: ['hamming'] },
    section(
      'Before it rejects a damaged answer',
      'The checksum consists of check bits. A block has four bits of the time, at positions 3, 5, 6 and 7.',
      'Check bit 1 makes the number of ones even at 1, 3, 5, 7; bit 2 at 2, 3, 6, 7; bit 4 at 4, 5, 6, 7; and bit 8 in the whole block.',
      offer(isCorrectable, { mistakes: { 'Ignore the eighth bit': 'syndrome > 0' } }),
      'If so, it adds up the failed checks among 1, 2 and 4, and flips the bit at that position, or bit 8 if none fails. The answer then counts as intact.',
    ),
  ),
  section(
    'When the round times out',
    'Each answer allows a range of times, as wide as its round trip. Servers agree if their ranges overlap.',
    offer(comparesAnswers, { leftOut: 'false' }),
    offer(isMajority, { leftOut: 'true', mistakes: { 'Count only valid answers': 'agreeing > answers / 2' } }),
    'If so, it accepts their time.',
  ),
];

export const flaws = defineFlaws([
  {
    id: 'trust-the-first-server',
    title: 'Trust the first server',
    rule: 'A time is accepted only when a majority of the servers agrees on it.',
    source: 'Marzullo 1984',
    changes: { 'compares-answers': 'false' },
    breaks: ['valid-time'],
  },
]);
