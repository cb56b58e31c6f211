/** Rules that can be left out, to see which claim falls. */
import { defineFlaws } from '../../core/sim/define.ts';

export const flaws = defineFlaws([
  {
    id: 'forget-intervals',
    title: 'Remember only one interval',
    rule: 'Mean and deviation are computed from the last intervals, as many as “Samples” says.',
    source: 'Hayashibara et al. 2004, §4.2',
    breaks: ['phi-formula'],
  },
  {
    id: 'learn-silence',
    title: 'Learn from silence',
    rule: 'Only the time between two heartbeats that arrived is an interval.',
    source: 'Hayashibara et al. 2004, §4.2',
    breaks: ['phi-formula', 'completeness'],
  },
]);
