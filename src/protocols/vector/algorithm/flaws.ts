/** Rules of vector clocks that can be left out, one at a time. */
import { defineFlaws } from '../../../core/sim/define.ts';

export const vectorFlaws = defineFlaws([
  {
    id: 'no-increment-on-receipt',
    title: 'Do not count receive events',
    rule: 'A receive event counts too: it adds 1 to the receiver’s own counter.',
    source: 'Mattern 1989, vector time',
    changes: { 'on-receive': 'max(clock, received)' },
    breaks: ['before-is-less', 'less-is-before'],
  },
  {
    id: 'forget-vector',
    title: 'Forget the vector in a crash',
    rule: 'The vector is kept on disk, so that no counter goes back after a restart.',
    source: 'Mattern 1989, vector time',
    changes: { 'stored-clock': '0 * clock' },
    breaks: ['before-is-less', 'less-is-before'],
  },
]);
