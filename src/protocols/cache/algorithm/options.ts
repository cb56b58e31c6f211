/** What a scenario can choose. */
import { defineOptions, MS, type OptionsOf, type ProcessInput } from '../../toolkit.ts';
import { CACHE, DATABASE } from './cast.ts';

export const PAPER = 'Nishtala et al. 2013';

export const options = defineOptions({
  databaseDeletes: {
    title: 'The database sends deletes',
    hint: 'Whether the database also deletes each written key from the cache, in case the writer fails to.',
    fallback: true,
    perProcess: true,
    usedBy: () => [DATABASE],
  },
  deleteInterval: {
    title: 'Delete interval',
    hint: 'How long the database collects deletes before it sends them, and waits before it repeats them.',
    fallback: 200 * MS,
    needs: { option: 'databaseDeletes', values: [true] },
    perProcess: true,
    usedBy: () => [DATABASE],
  },
  leaseTime: {
    title: 'Lease time',
    hint: 'How long the cache waits for a set before another reader can get the lease.',
    fallback: 300 * MS,
    perProcess: true,
    usedBy: () => [CACHE],
  },
  retryDelay: {
    title: 'Retry delay',
    hint: 'How long a reader that was told to wait does so, before it asks the cache again.',
    fallback: 50 * MS,
    perProcess: true,
    usedBy: ({ clients }) => clients,
  },
  ttl: {
    title: 'Time to live',
    hint: 'How long the cache keeps a value. With 0, values never expire.',
    fallback: 0,
    min: 0,
    perProcess: true,
    usedBy: () => [CACHE],
  },
  requestTimeout: {
    title: 'Request timeout',
    hint: 'How long a client waits before it goes on without the cache, or asks the database again.',
    fallback: 200 * MS,
    perProcess: true,
    usedBy: ({ clients }) => clients,
  },
  maxTries: {
    kind: 'integer',
    title: 'Tries',
    hint: 'How often a client asks a silent database, or a cache that tells it to wait.',
    fallback: 10,
    min: 1,
    max: 1000,
    perProcess: true,
    usedBy: ({ clients }) => clients,
  },
});

export type CacheInput = ProcessInput<OptionsOf<typeof options>>;
export type Settings = Pick<CacheInput, 'options' | 'rules'>;
