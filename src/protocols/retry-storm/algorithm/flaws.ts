/** Rules that can be left out, to see which claim falls. */
import { defineFlaws } from '../../../core/sim/define.ts';

export const stormFlaws = defineFlaws([
  {
    id: 'no-back-off',
    title: 'No back-off',
    rule: 'A sender waits longer before each retry, up to a maximum.',
    source: 'Jacobson 1988; Brooker 2015',
    breaks: ['recovers'],
  },
  {
    id: 'no-limit',
    title: 'A queue without limit',
    rule: 'A request that arrives at a full queue is dropped.',
    source: 'Kleppmann 2017, ch. 8, “Network congestion and queueing”',
    breaks: ['queue-bounded'],
  },
  {
    id: 'overwrite',
    title: 'Replace the last request',
    rule: 'A request that leaves the queue without a reply is counted as dropped.',
    source: 'Conservation of requests',
    breaks: ['conservation'],
  },
]);
