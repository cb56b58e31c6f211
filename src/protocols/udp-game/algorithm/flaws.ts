/** Rules that can be left out. */
import { defineFlaws } from '../../../core/sim/define.ts';

export const SOURCE = 'Vitillo 2022, §2.5 (custom protocols)';

export const flaws = defineFlaws([
  {
    id: 'show-what-arrives',
    title: 'Show every snapshot that arrives',
    rule: 'A snapshot that is older than the one on the screen is dropped.',
    source: SOURCE,
    breaks: ['never-back'],
  },
  {
    id: 'wait-for-each',
    title: 'Wait for every snapshot',
    rule: 'A player does not wait for a missing snapshot: a newer one takes its place.',
    source: SOURCE,
    breaks: ['goes-on'],
  },
]);
