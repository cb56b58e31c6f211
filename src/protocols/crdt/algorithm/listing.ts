/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, onlyWith, section } from '../../toolkit.ts';
import { SHAPIRO } from './options.ts';
import { mayApply } from './replica.ts';
import { mergedCounts } from './types/counter.ts';
import { comparesTags, itemStays } from './types/or-set.ts';
import { laterWins } from './types/registers.ts';

export const listing = [
  section(
    'Terms and assumptions',
    'Every replica accepts updates. Replicas that have seen the same updates have the same state.',
    'An update’s origin is the replica that accepted it. Its tag names it: a2 is the second update of replica a.',
    'Its Lamport time is a number above those of all updates that its origin had seen.',
    'A replica’s version vector counts the updates that it has seen from each origin.',
  ),
  section(
    'The data types',
    'A counter has each replica’s counts of increments and of decrements. Its value is all increments minus all decrements.',
    'A set has an item for each add: the element with the tag of that add. A remove takes away only the tags that its origin had seen.',
    'A register holds the value of one write.',
    'In a text, each character names the one that it was typed after. Of two at the same place, the higher Lamport time comes first.',
    'A deleted character stays as an invisible tombstone, because another one may name it.',
  ),
  section(
    'When a client asks for an update',
    'The replica gives it a new tag, applies it and answers. Then it sends its whole state, or only the operation.',
  ),
  ...onlyWith(
    { option: 'replication', values: ['state'] },
    section(
      'When a state arrives',
      offer(mergedCounts, { leftOut: 'mine', mistakes: { 'Take the arriving counts': 'theirs' } }),
      offer(comparesTags, { leftOut: 'false' }),
      offer(itemStays, { mistakes: { 'Keep every item': 'true', 'Keep only what both have': 'false' } }),
      'A text keeps the characters of both sides. A character is deleted if either side has deleted it.',
    ),
  ),
  ...onlyWith(
    { option: 'replication', values: ['operations'] },
    section(
      'When an operation arrives',
      offer(mayApply, { leftOut: 'true', mistakes: { 'Demand equal vectors': 'needs = has' } }),
      'Until then it is held back. A second copy is ignored.',
    ),
  ),
  section(
    'When a register gets a write, in a state or an operation',
    offer(laterWins, { mistakes: { 'The last arrival wins': 'true', 'Break no ties': 'time > myTime' } }),
  ),
  section('When the sync interval ends', 'A replica sends the others its version vector, and they send what it lacks.'),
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
