/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, section } from '../../toolkit.ts';
import { allWritten, mayRead } from './chunkserver.ts';
import { isCurrent, nextVersion, waitsForExpiry } from './master.ts';
import { PAPER } from './options.ts';

export const listing = [
  section(
    'Terms and assumptions',
    'A file consists of chunks, and several servers each keep a replica of a chunk. One master knows where they are.',
    'The master makes one replica the primary for a limited time: a lease. The other replicas are secondaries.',
    'A chunk’s version grows with each new lease, so a lower version shows that a replica may have missed writes.',
  ),
  section('When a replica reports its version', offer(isCurrent, { leftOut: 'true' })),
  section(
    'When a client asks the master for the primary',
    offer(waitsForExpiry, { leftOut: 'false', guards: ['skipsExpiry'] }),
    offer(nextVersion, { leftOut: 'highest' }),
    'It grants the lease to one of these replicas. The client caches the list.',
  ),
  section(
    'When the primary gets an append',
    'It picks the end of its own copy as the offset: the record’s place in the chunk. Every replica writes the record there.',
    offer(allWritten, { leftOut: 'true', mistakes: { 'A majority is enough': 'confirmed >= secondaries / 2' } }),
    'After an error or a timeout, the client tries again. No replica undoes its write.',
  ),
  section('When a replica gets a read', offer(mayRead, {})),
];

export const flaws = defineFlaws([
  {
    id: 'reply-before-secondaries',
    title: 'Reply before the secondaries',
    rule: 'The primary reports success only after every secondary has written the record.',
    source: `${PAPER}, §3.1, §3.3`,
    changes: { 'all-written': 'confirmed >= 0' },
    breaks: ['acknowledged-everywhere', 'no-stale-location'],
  },
  {
    id: 'grant-before-expiry',
    title: 'New lease before the old one ends',
    rule: 'The master replaces a silent primary only after its lease has expired.',
    source: `${PAPER}, §3.1`,
    changes: { 'waits-for-expiry': 'false' },
    breaks: ['one-primary'],
  },
  {
    id: 'no-version',
    title: 'No version numbers',
    rule: 'Each new lease raises the chunk’s version number, so the master can recognize a stale replica.',
    source: `${PAPER}, §4.5`,
    changes: { 'next-version': 'highest' },
    breaks: ['no-stale-location', 'acknowledged-everywhere'],
  },
]);
