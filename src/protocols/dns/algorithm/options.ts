/** The options of name resolution, and what every process is started with. */
import { CLIENT_OPTIONS, defineOptions, MS, type OptionsOf, type ProcessInput } from '../../toolkit.ts';
import { AUTHORITY, isResolver, ROOT, TOP_LEVEL } from './cast.ts';

const HOUR = 3_600_000 * MS;

export const options = defineOptions({
  ttl: {
    title: 'Time to live',
    hint: 'How long a resolver may answer from its cache, by its own clock.',
    fallback: 2_000 * MS,
    min: 0,
    max: HOUR,
    perProcess: true,
    usedBy: () => [AUTHORITY],
  },
  negativeTtl: {
    title: 'Time to live of “no such name”',
    hint: 'How long a resolver caches that a name does not exist.',
    fallback: 1_000 * MS,
    min: 0,
    max: HOUR,
    perProcess: true,
    usedBy: () => [AUTHORITY],
  },
  referralTtl: {
    title: 'Time to live of referrals',
    hint: 'How long a resolver caches which name server is responsible for a zone.',
    fallback: 60_000 * MS,
    min: 0,
    max: HOUR,
    perProcess: true,
    usedBy: () => [ROOT, TOP_LEVEL],
  },
  timeout: {
    title: 'Query timeout',
    hint: 'How long a resolver waits for a name server before it repeats the query. It sends 3 queries at most.',
    fallback: 100 * MS,
    perProcess: true,
    usedBy: ({ processes }) => processes.filter(isResolver),
  },
  ...CLIENT_OPTIONS,
  // A lookup has three steps, and each may need several queries.
  requestTimeout: { ...CLIENT_OPTIONS.requestTimeout, fallback: 400 * MS },
});

export type DnsInput = ProcessInput<OptionsOf<typeof options>>;
