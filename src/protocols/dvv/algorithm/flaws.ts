/** Rules of dotted version vectors that can be left out, one at a time. */
import { defineFlaws } from '../../../core/sim/define.ts';

export const dvvFlaws = defineFlaws([
  {
    id: 'no-dot',
    title: 'Leave out the dot',
    rule: 'Each write has its own id, the dot, apart from its vector.',
    source: 'Preguiça et al. 2010; Almeida et al. 2014',
    breaks: ['no-lost-update'],
  },
  {
    id: 'replica-vectors',
    title: 'One vector for all siblings',
    rule: 'Each value has its own version vector.',
    source: 'Almeida et al. 2014; Riak before dotted version vectors',
    breaks: ['no-false-conflict'],
  },
  {
    id: 'client-vectors',
    title: 'One counter per client',
    rule: 'A write replaces only what its writer had read.',
    source: 'Preguiça et al. 2010',
    breaks: ['no-lost-update'],
  },
  {
    id: 'ignore-context',
    title: 'Ignore what the writer had read',
    rule: 'A write replaces the values that its writer had read.',
    source: 'Almeida et al. 2014',
    breaks: ['no-false-conflict'],
  },
]);
