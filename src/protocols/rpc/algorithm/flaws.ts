/** Rules of a call that can be left out. */
import type { Flaw } from '../../../core/sim/define.ts';

const KEYS = 'Vitillo 2022, §5.7 (idempotency)';
const MESSAGING = 'Vitillo 2022, ch. 23 (messaging)';

export const rpcFlaws: readonly Flaw[] = [
  {
    id: 'no-key',
    title: 'No idempotency key',
    rule: 'Every try of a payment carries the same key, and the server books each key once.',
    source: KEYS,
    breaks: ['one-effect'],
    exposedBy: 'retried-without-key',
  },
  {
    id: 'key-in-memory',
    title: 'Keys in memory only',
    rule: 'The server writes the key to disk together with the payment.',
    source: KEYS,
    breaks: ['one-effect'],
    exposedBy: 'key-forgotten',
  },
  {
    id: 'answer-first',
    title: 'Reply before the work is done',
    rule: 'The server books a payment before it replies or acknowledges.',
    source: 'Kleppmann 2017, ch. 11 (acknowledgments and redelivery)',
    breaks: ['answered-means-booked', 'consumed'],
    exposedBy: 'answered-too-early',
  },
  {
    id: 'broker-in-memory',
    title: 'Messages in memory only',
    rule: 'The broker writes a message to disk before it confirms it.',
    source: MESSAGING,
    breaks: ['consumed'],
    exposedBy: 'broker-forgets',
  },
  {
    id: 'no-retry',
    title: 'No retries',
    rule: 'A request without a reply is sent again.',
    source: 'Vitillo 2022, §5.7',
    breaks: ['answered'],
    exposedBy: 'never-again',
  },
];
