/** Rules that can be left out, to see which claim falls. */
import { defineFlaws } from '../../../core/sim/define.ts';

export const detectorFlaws = defineFlaws([
  {
    id: 'never-trust-again',
    title: 'Never trust again',
    rule: 'A process that is heard again is trusted again.',
    source: 'Chandra & Toueg 1996, figure 10',
    breaks: ['trusted-again'],
  },
  {
    id: 'old-deadline',
    title: 'Keep the old deadline',
    rule: 'Each heartbeat restarts the timeout, and each answer ends the timeout of its ping.',
    source: 'Chandra & Toueg 1996, figure 10',
    breaks: ['no-false-suspicion'],
  },
  {
    id: 'wait-for-first',
    title: 'Wait for a first heartbeat',
    rule: 'The timeout runs from the start, even if the process was never heard.',
    source: 'Chandra & Toueg 1996, figure 10',
    breaks: ['completeness'],
  },
]);
