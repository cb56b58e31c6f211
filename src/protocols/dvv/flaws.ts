/** Rules of dotted version vectors that can be left out, one at a time. */
import { defineFlaws } from '../../core/sim/define.ts';

export const dvvFlaws = defineFlaws([
  {
    id: 'no-dot',
    title: 'Leave out the dot',
    rule: 'The dot names the write itself, apart from what its writer had read. Without it a write replaces values that nobody had read.',
    source: 'Preguiça et al. 2010; Almeida et al. 2014',
    breaks: ['no-lost-update'],
  },
  {
    id: 'replica-vectors',
    title: 'One vector for all siblings',
    rule: 'Each value has its own version vector. One vector for all values cannot tell which of them a writer had read.',
    source: 'Almeida et al. 2014; Riak before dotted version vectors',
    breaks: ['no-false-conflict'],
  },
  {
    id: 'client-vectors',
    title: 'One counter per client',
    rule: 'A write replaces only what its writer had read. With one counter per client it replaces everything that the client ever wrote.',
    source: 'Preguiça et al. 2010',
    breaks: ['no-lost-update'],
  },
  {
    id: 'ignore-context',
    title: 'Ignore what the writer had read',
    rule: 'A write carries the context of the last read and replaces the values that this read showed.',
    source: 'Almeida et al. 2014',
    breaks: ['no-false-conflict'],
  },
]);
