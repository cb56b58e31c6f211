/** Rules of name resolution that can be left out. */
import { defineFlaws } from '../../../core/sim/define.ts';

export const flaws = defineFlaws([
  {
    id: 'ignore-ttl',
    title: 'The time to live is ignored',
    rule: 'A resolver removes an answer from its cache when the time to live is over.',
    source: 'RFC 1035 §3.2.1',
    breaks: ['bounded-age'],
  },
  {
    id: 'keep-absence',
    title: 'A missing name is cached for ever',
    rule: 'The answer “no such name” has a time to live too.',
    source: 'RFC 2308 §5',
    breaks: ['bounded-age'],
  },
  {
    id: 'ask-once',
    title: 'No second query',
    rule: 'A query without a reply is repeated, and after 3 tries the lookup fails.',
    source: 'RFC 1035 §7.2',
    breaks: ['lookups-end'],
  },
]);
