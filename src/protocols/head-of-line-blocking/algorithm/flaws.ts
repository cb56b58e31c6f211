/** Rules that can be left out. */
import { defineFlaws } from '../../../core/sim/define.ts';

const BYTES = 'RFC 9293 §3.4; RFC 9000 §2.2';

export const flaws = defineFlaws([
  {
    id: 'deliver-out-of-order',
    title: 'Deliver out of order',
    rule: 'A packet behind a missing one is held back until the missing one arrives.',
    source: BYTES,
    breaks: ['in-order'],
  },
  {
    id: 'no-de-duplication',
    title: 'Count duplicates',
    rule: 'A packet that arrived before is dropped.',
    source: BYTES,
    breaks: ['whole', 'in-order'],
  },
  {
    id: 'no-retransmission',
    title: 'No retransmission',
    rule: 'A lost packet is sent again.',
    source: 'RFC 9293 §3.8.1; RFC 9002 §6',
    breaks: ['page-loads'],
  },
]);
