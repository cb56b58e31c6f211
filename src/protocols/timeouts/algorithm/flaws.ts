/** Rules that can be left out, to see which claim falls. */
import { defineFlaws } from '../../../core/sim/define.ts';

export const flaws = defineFlaws([
  {
    id: 'timeout-means-failure',
    title: 'Report a timeout as a failure',
    rule: 'After a timeout the outcome of a request is unknown, and the client says so.',
    source: 'Kleppmann 2017, ch. 8, “Unreliable Networks”',
    breaks: ['failed-means-not-done'],
  },
  {
    id: 'wait-for-ever',
    title: 'Wait for ever',
    rule: 'A client waits for a reply no longer than its timeout.',
    source: 'Kleppmann 2017, ch. 8, “Timeouts and Unbounded Delays”',
    breaks: ['silence-noticed'],
  },
]);
