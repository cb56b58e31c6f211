/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, section } from '../../toolkit.ts';
import { countsByReplica, keepsDot, nextDot, replaces, usesContext, vectorPerValue } from './schemes.ts';

export const listing = [
  section(
    'Terms and assumptions',
    'Every replica accepts writes. Values of one key whose writers did not know of each other are all kept, as siblings.',
    'A dot names one write: a replica and a counter. A version vector has a counter for each replica, and covers all dots up to these counters.',
    'Each value is stored with its dot, and with the vector of what its writer had read.',
  ),
  section(
    'When a client reads',
    'It gets all siblings, and their context: one vector that covers their dots and vectors. It sends the context with its next write.',
  ),
  section(
    'When a replica gets a write',
    offer(usesContext, { leftOut: 'false' }),
    offer(nextDot, { mistakes: { 'Count on from the writer’s context': 'seen + 1' } }),
    offer(replaces, {
      leftOut: 'false',
      mistakes: { 'Replace every value': 'true', 'Demand a higher counter': 'seen > dot' },
    }),
    'The other values stay, as siblings of the new one.',
  ),
  section(
    'When a replica stores a value',
    offer(vectorPerValue, { leftOut: 'false' }),
    offer(countsByReplica, { leftOut: 'false' }),
    offer(keepsDot, { leftOut: 'false' }),
  ),
  section('When two replicas sync', 'Each keeps the values of both, except those that a value of the other replaces.'),
];

export const flaws = defineFlaws([
  {
    id: 'no-dot',
    title: 'Leave out the dot',
    rule: 'Each write has its own id, the dot, apart from its vector.',
    source: 'Preguiça et al. 2010; Almeida et al. 2014',
    changes: { 'keeps-dot': 'false' },
    breaks: ['no-lost-update'],
  },
  {
    id: 'replica-vectors',
    title: 'One vector for all siblings',
    rule: 'Each value has its own version vector.',
    source: 'Almeida et al. 2014; Riak before dotted version vectors',
    changes: { 'vector-per-value': 'false' },
    breaks: ['no-false-conflict'],
  },
  {
    id: 'client-vectors',
    title: 'One counter per client',
    rule: 'A write replaces only what its writer had read.',
    source: 'Preguiça et al. 2010',
    changes: { 'counts-by-replica': 'false' },
    breaks: ['no-lost-update'],
  },
  {
    id: 'ignore-context',
    title: 'Ignore what the writer had read',
    rule: 'A write replaces the values that its writer had read.',
    source: 'Almeida et al. 2014',
    changes: { 'uses-context': 'false' },
    breaks: ['no-false-conflict'],
  },
]);
