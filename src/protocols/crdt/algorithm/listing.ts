/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, section } from '../../../core/sim/define.ts';
import { SHAPIRO } from './options.ts';
import { mayApply } from './replica.ts';
import { mergedCounts } from './types/counter.ts';
import { comparesTags, itemStays } from './types/or-set.ts';
import { laterWins } from './types/registers.ts';

export const listing = [
  section(
    'When a client asks for an update',
    'The replica gives it a new tag, applies it and answers. Then it sends its whole state, or only the operation.',
  ),
  section(
    'When a state arrives (replication by state)',
    offer(mergedCounts, { leftOut: 'mine', mistakes: { 'Take the arriving counts': 'theirs' } }),
    offer(comparesTags, { leftOut: 'false' }),
    offer(itemStays, { mistakes: { 'Keep every item': 'true', 'Keep only what both have': 'false' } }),
    'A text keeps the characters of both sides. A deleted one stays as a tombstone.',
  ),
  section(
    'When an operation arrives (replication by operations)',
    offer(mayApply, { leftOut: 'true', mistakes: { 'Demand equal vectors': 'needs = has' } }),
    'Otherwise it is held back. A remove takes away only the tags that its origin had seen.',
  ),
  section(
    'When a register gets a write, in either way',
    offer(laterWins, { mistakes: { 'The last arrival wins': 'true', 'Break no ties': 'time > myTime' } }),
  ),
  section('When the sync interval ends', 'It tells the others what it has seen, and they send what it lacks.'),
];

export const flaws = defineFlaws([
  {
    id: 'merge-by-union',
    title: 'Merge by union',
    rule: 'A merge drops each item that one side has seen and removed.',
    source: 'Bieniusa et al. 2012; DeCandia et al. 2007, §4.4',
    changes: { 'compares-tags': 'false' },
    breaks: ['removed-stays-removed', 'same-updates-same-state'],
  },
  {
    id: 'merge-by-sum',
    title: 'Merge by sum',
    rule: 'A merge of two counters takes the larger number of each entry.',
    source: SHAPIRO,
    changes: { 'merged-counts': 'mine + theirs' },
    breaks: ['counted-once', 'same-updates-same-state'],
  },
  {
    id: 'no-causal-delivery',
    title: 'No causal delivery',
    rule: 'An operation waits until all that it depends on is applied.',
    source: SHAPIRO,
    changes: { 'may-apply': 'true' },
    breaks: ['causal-order', 'same-updates-same-state', 'removed-stays-removed'],
  },
]);
