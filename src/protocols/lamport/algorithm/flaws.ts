/** Rules of the clock that can be left out, one at a time. */
import { defineFlaws } from '../../../core/sim/define.ts';

export const lamportFlaws = defineFlaws([
  {
    id: 'no-merge-on-receipt',
    title: 'Ignore the number in a message',
    rule: 'A receive event gets a larger number than its message carries.',
    source: 'Lamport 1978, rule IR2(b)',
    changes: { 'on-receive': 'clock + 1' },
    breaks: ['clock-condition'],
  },
  {
    id: 'forget-counter',
    title: 'Forget the counter in a crash',
    rule: 'The counter grows with each event of a process. It is kept on disk, so it also grows across a restart.',
    source: 'Lamport 1978, rule IR1',
    changes: { 'stored-clock': '0' },
    breaks: ['clock-condition', 'total-order'],
  },
]);
