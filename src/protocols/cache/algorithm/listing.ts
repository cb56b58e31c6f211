/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, onlyWith, section } from '../../toolkit.ts';
import { givesLease, mustWait, setCounts } from './cache-server.ts';
import { commitsFirst, writerDeletes } from './client.ts';
import { PAPER } from './options.ts';

export const listing = [
  section(
    'When a client reads',
    'It asks the cache. If the cache lacks the value (a miss), it asks the database.',
    'It then asks the cache to store that value (a set), with the token that came with the miss.',
  ),
  section(
    'When the cache lacks the value',
    'A lease is one reader’s right to set the key, named by a token. It is open until it is used, deleted or expired.',
    offer(mustWait, { leftOut: 'false' }),
    offer(givesLease, { leftOut: 'false' }),
  ),
  section(
    'When the cache gets a set',
    offer(setCounts, { leftOut: 'true', mistakes: { 'Do not compare the tokens': 'lease != none' } }),
  ),
  section(
    'When a client writes',
    offer(commitsFirst, {
      leftOut: 'false',
      guards: ['deletesFirst', 'hasWriteAndDeletesFirst', 'isAnswerAndDeletesFirst'],
    }),
    offer(writerDeletes, { leftOut: 'false' }),
  ),
  ...onlyWith(
    { option: 'databaseDeletes', values: [true] },
    section('When the database commits a write', 'It sends a delete too, and repeats it until the cache confirms it.'),
  ),
  section(
    'When the cache gets a delete, or an entry expires',
    'It drops the key’s value or lease. So it will refuse a slow reader’s set with a value from before the write.',
  ),
];

export const flaws = defineFlaws([
  {
    id: 'no-lease',
    title: 'No leases',
    rule: 'A reader may fill the cache only with a lease, a permission that any delete cancels.',
    source: `${PAPER}, §3.2.1`,
    changes: { 'gives-lease': 'false', 'set-counts': 'true' },
    breaks: ['no-stale-fill', 'cache-converges'],
  },
  {
    id: 'set-on-write',
    title: 'Writers set the cache',
    rule: 'A writer deletes the cached value, and does not set the new one.',
    source: `${PAPER}, §2`,
    changes: { 'writer-deletes': 'false' },
    breaks: ['cache-converges', 'no-stale-fill'],
  },
  {
    id: 'delete-before-commit',
    title: 'Writers delete first',
    rule: 'A writer changes the database first, and then deletes the cached value.',
    source: `${PAPER}, §2, figure 1`,
    changes: { 'commits-first': 'false' },
    breaks: ['cache-converges'],
  },
]);
