/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, section } from '../../toolkit.ts';
import { absenceExpires, addressExpires, answerIsValid, referralIsValid } from './cache.ts';
import { repeatsQuery, replyCounts, triesAgain } from './resolver.ts';

export const listing = [
  section(
    'Terms and assumptions',
    'A resolver looks up names for its clients. Name servers form a tree, from the root down to the authority, which stores a name’s record.',
    'A referral names the next name server on that way. A reply’s time to live (TTL) says how long it may be cached.',
  ),
  section(
    'When a resolver gets a lookup',
    offer(answerIsValid, { leftOut: 'true', mistakes: { 'Never use the cache': 'false' } }),
    'If so, it gives that answer and asks nobody.',
    offer(referralIsValid, { mistakes: { 'Always start at the root': 'false' } }),
  ),
  section('When a name server gets a query', 'The authority answers. The others refer to the next name server.'),
  section(
    'When a resolver gets a reply',
    offer(replyCounts, { leftOut: 'true' }),
    'If so, it caches the reply. It follows a referral, and passes an answer on to its clients.',
    offer(addressExpires, { leftOut: 'false' }),
    offer(absenceExpires, { leftOut: 'false' }),
  ),
  section(
    'When no reply comes',
    offer(repeatsQuery, { leftOut: 'false' }),
    offer(triesAgain, { leftOut: 'true', mistakes: { 'Give up at once': 'false' } }),
    'If so, the resolver asks again. Otherwise the lookup fails.',
  ),
  section('When a record changes', 'The authority stores it on disk, and tells no resolver.'),
];

export const flaws = defineFlaws([
  {
    id: 'ignore-ttl',
    title: 'The time to live is ignored',
    rule: 'A resolver removes an answer from its cache when the time to live is over.',
    source: 'RFC 1035 §3.2.1',
    changes: { 'address-expires': 'false', 'absence-expires': 'false' },
    breaks: ['bounded-age'],
  },
  {
    id: 'keep-absence',
    title: 'A missing name is cached for ever',
    rule: 'The answer “no such name” has a time to live too.',
    source: 'RFC 2308 §5',
    changes: { 'absence-expires': 'false' },
    breaks: ['bounded-age'],
  },
  {
    id: 'ask-once',
    title: 'No second query',
    rule: 'A query without a reply is repeated, and after 3 tries the lookup fails.',
    source: 'RFC 1035 §7.2',
    changes: { 'repeats-query': 'false' },
    breaks: ['lookups-end'],
  },
]);
