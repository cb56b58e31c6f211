/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, section } from '../../toolkit.ts';
import { ackCounts, keepsMessages } from './broker.ts';
import { retries, sendsKey } from './client.ts';
import { booksFirst, isCopy, keepsKeys } from './server.ts';

export const listing = [
  section(
    'When a client pays',
    'It sends the payment to the server, or to the broker if there is one.',
    offer(sendsKey, { leftOut: 'false' }),
    offer(retries, { leftOut: 'false' }),
  ),
  section(
    'When the server gets a payment',
    offer(isCopy, { leftOut: 'false', mistakes: { 'Compare amounts instead of keys': 'amount = lastAmount' } }),
    'If so, it repeats its earlier reply. Otherwise it books the payment.',
    offer(booksFirst, { leftOut: 'false' }),
  ),
  section(
    'When the broker gets a payment',
    'It stores each key once, and confirms. It delivers its oldest message again and again.',
  ),
  section(
    'When the broker gets an ack',
    offer(ackCounts, { leftOut: 'true' }),
    'If so, it removes that message, and delivers the next.',
  ),
  section('When a process crashes', offer(keepsKeys, { leftOut: 'false' }), offer(keepsMessages, { leftOut: 'false' })),
];

const KEYS = 'Vitillo 2022, §5.7 (idempotency)';

export const flaws = defineFlaws([
  {
    id: 'no-key',
    title: 'No idempotency key',
    rule: 'Every try of a payment carries the same key, and the server books each key once.',
    source: KEYS,
    changes: { 'sends-key': 'false' },
    breaks: ['one-effect'],
    exposedBy: 'retried-without-key',
  },
  {
    id: 'key-in-memory',
    title: 'Keys in memory only',
    rule: 'The server writes the key to disk together with the payment.',
    source: KEYS,
    changes: { 'keeps-keys': 'false' },
    breaks: ['one-effect'],
    exposedBy: 'key-forgotten',
  },
  {
    id: 'answer-first',
    title: 'Reply before the work is done',
    rule: 'The server books a payment before it replies or acknowledges.',
    source: 'Kleppmann 2017, ch. 11 (acknowledgments and redelivery)',
    changes: { 'books-first': 'false' },
    breaks: ['answered-means-booked', 'consumed'],
    exposedBy: 'answered-too-early',
  },
  {
    id: 'broker-in-memory',
    title: 'Messages in memory only',
    rule: 'The broker writes a message to disk before it confirms it.',
    source: 'Vitillo 2022, ch. 23 (messaging)',
    changes: { 'keeps-messages': 'false' },
    breaks: ['consumed'],
    exposedBy: 'broker-forgets',
  },
  {
    id: 'no-retry',
    title: 'No retries',
    rule: 'A request without a reply is sent again.',
    source: 'Vitillo 2022, §5.7',
    changes: { retries: 'false' },
    breaks: ['answered'],
    exposedBy: 'never-again',
  },
]);
