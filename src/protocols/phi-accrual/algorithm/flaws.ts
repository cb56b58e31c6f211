/** Rules that can be left out, to see which claim falls. */
import { defineFlaws } from '../../../core/sim/define.ts';

export const flaws = defineFlaws([
  {
    id: 'forget-intervals',
    title: 'Remember only one interval',
    rule: 'The detector learns from many recent gaps between heartbeats.',
    source: 'Hayashibara et al. 2004, §4.2',
    breaks: ['phi-formula'],
  },
  {
    id: 'learn-silence',
    title: 'Learn from silence',
    rule: 'Only the time between two heartbeats that arrived counts as a gap.',
    source: 'Hayashibara et al. 2004, §4.2',
    breaks: ['phi-formula', 'completeness'],
  },
]);
