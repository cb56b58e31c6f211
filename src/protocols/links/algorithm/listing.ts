/** There is no listing: the rules of a link run in the kernel’s transport, and a flaw switches one of them off. */
import { defineFlaws } from '../../toolkit.ts';

const SOURCE = 'Cachin, Guerraoui, Rodrigues 2011, §2.4';

export const flaws = defineFlaws([
  {
    id: 'no-de-duplication',
    title: 'No deduplication',
    rule: 'A receiver discards a segment that it has already delivered.',
    source: SOURCE,
    breaks: ['at-most-once', 'fifo'],
  },
  {
    id: 'no-retransmission',
    title: 'No retransmission',
    rule: 'A sender repeats a segment until it is acknowledged.',
    source: SOURCE,
    breaks: ['delivered'],
  },
  {
    id: 'accept-unsigned',
    title: 'No check of the authentication code',
    rule: 'A receiver accepts a message only if its code was made with the key of the named sender.',
    source: SOURCE,
    breaks: ['no-forged-delivery'],
  },
]);
