/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, section } from '../../toolkit.ts';
import { ignoresSilence, suspects, windowSize } from './detector.ts';

export const listing = [
  section('When a period ends', 'The node sends a heartbeat to every peer.'),
  section('When a heartbeat arrives', 'It stores the gap since the last one. The silence begins anew.'),
  section(
    'When it checks a peer',
    offer(ignoresSilence, { leftOut: 'false' }),
    windowSize,
    'From these it gets the chance p that a gap is longer than this silence. Then φ = −log₁₀ p.',
    offer(suspects, {
      mistakes: { 'Use a fixed timeout': 'silence >= 250ms', 'Ignore the variation': 'silence > mean' },
    }),
  ),
];

export const flaws = defineFlaws([
  {
    id: 'forget-intervals',
    title: 'Remember only one interval',
    rule: 'The detector learns from many recent gaps between heartbeats.',
    source: 'Hayashibara et al. 2004, §4.2',
    changes: { window: '1' },
    breaks: ['phi-formula'],
  },
  {
    id: 'learn-silence',
    title: 'Learn from silence',
    rule: 'Only the time between two heartbeats that arrived counts as a gap.',
    source: 'Hayashibara et al. 2004, §4.2',
    changes: { 'ignores-silence': 'false' },
    breaks: ['phi-formula', 'completeness'],
  },
]);
