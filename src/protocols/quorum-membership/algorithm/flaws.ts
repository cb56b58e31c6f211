/** Rules that can be left out. */
import { defineFlaws } from '../../../core/sim/define.ts';

export const SOURCE =
  'Kleppmann: Designing Data-Intensive Applications, chapter 8, “The truth is defined by the majority”';

export const flaws = defineFlaws([
  {
    id: 'trust-yourself',
    title: 'A process trusts itself',
    rule: 'A process acts only while a majority hears it, and obeys the majority’s vote.',
    source: SOURCE,
    breaks: ['acts-with-consent'],
  },
  {
    id: 'declare-alone',
    title: 'One vote is enough',
    rule: 'A process is dead only when a majority has voted so.',
    source: SOURCE,
    breaks: ['declared-by-majority'],
  },
]);
