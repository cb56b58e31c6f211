/** The cache keeps values and leases in memory only, and never asks the database (Nishtala et al. 2013, §2, §3.2.1). */
import type { ProcessId, Reaction, World } from '../../toolkit.ts';
import { cancelTimer, PersistentMap, reducer, rulesOver, startTimer, stateIn, withStatus } from '../../toolkit.ts';
import { CACHE } from './cast.ts';
import { type CacheEvent, type Entry, type Of, send, step, type Value } from './messages.ts';
import { type CacheInput, PAPER, type Settings } from './options.ts';

export interface CacheServer extends Settings {
  readonly entries: PersistentMap<Entry>;
  readonly incarnation: number;
  readonly leasesGiven: number;
}

type Expiry = { readonly type: 'expiry'; readonly key: string };

export const EMPTY: Entry = { kind: 'empty' };
const NO_LEASE = { token: null, holder: null };

export const cacheServer = reducer<CacheServer, CacheEvent | Expiry>({
  id: 'cache',
  create: ({ options, rules, incarnation }: CacheInput) => ({
    options,
    rules,
    incarnation,
    entries: PersistentMap.empty(),
    leasesGiven: 0,
  }),
  on: { Get: handleGet, Set: handleSet, Delete: handleDelete, Overwrite: handleOverwrite, expiry: expire },
});

/** undefined while the cache is down, because its last state is lost. */
export function cacheIn(world: World): CacheServer | undefined {
  return withStatus(world, 'crashed', [CACHE]).length > 0 ? undefined : stateIn(cacheServer, world, CACHE);
}

export function entryOf(state: CacheServer | undefined, key: string): Entry {
  return state?.entries.get(key) ?? EMPTY;
}

const rule = rulesOver(({ rules }: CacheServer) => rules, {
  token: ['text', 'the token in the set'],
  lease: ['text', 'the token of the key’s open lease'],
});

export const mustWait = rule('must-wait', {
  says: 'While a lease for the key is open, the reader is told to wait and ask again.',
  source: `${PAPER}, §3.2.1`,
  facts: ['lease'],
  is: 'lease != none',
});

export const givesLease = rule('gives-lease', {
  says: 'A reader that need not wait gets a miss, and a lease with a new token.',
  source: `${PAPER}, §3.2.1`,
  is: 'true',
});

function handleGet(state: CacheServer, { from, payload }: Of<'Get'>): Reaction<CacheServer> {
  const { key } = payload;
  const entry = entryOf(state, key);
  if (entry.kind === 'value') return [state, [send(from, 'Hit', { ...payload, value: entry.value })]];
  const { token: lease, holder } = entry.kind === 'lease' ? entry : NO_LEASE;
  if (mustWait(state, { lease }))
    return [state, [step('defer', { key, by: from, token: lease, holder }), send(from, 'Wait', payload)]];
  if (!givesLease(state)) return [state, [send(from, 'Miss', { ...payload, token: null })]];
  const leasesGiven = state.leasesGiven + 1;
  // A set from before a restart must not match a new lease.
  const token = `${state.incarnation}/${leasesGiven}`;
  return [
    { ...state, leasesGiven, entries: state.entries.set(key, { kind: 'lease', token, holder: from }) },
    [
      step('lease', { key, token, holder: from }),
      startTimer('expiry', state.options.leaseTime, { key }, key),
      send(from, 'Miss', { ...payload, token }),
    ],
  ];
}

export const setCounts = rule('set-counts', {
  says: 'It stores the value only if the set has the token of the key’s open lease.',
  source: `${PAPER}, §3.2.1`,
  facts: ['token', 'lease'],
  is: 'token = lease and lease != none',
});

function handleSet(state: CacheServer, { from, payload }: Of<'Set'>): Reaction<CacheServer> {
  const entry = entryOf(state, payload.key);
  const lease = entry.kind === 'lease' ? entry.token : null;
  if (setCounts(state, { token: payload.token, lease })) return store(state, payload.key, payload.value, from);
  return [state, [step('refuse', { ...payload, by: from })]];
}

/** §3.2.1: a delete also cancels the key's lease. */
function handleDelete(state: CacheServer, { from, payload }: Of<'Delete'>): Reaction<CacheServer> {
  const { key } = payload;
  return [
    { ...state, entries: state.entries.delete(key) },
    [
      step('delete', { ...payload, by: from, old: entryOf(state, key) }),
      cancelTimer('expiry', key),
      send(from, 'Ack', payload),
    ],
  ];
}

function handleOverwrite(state: CacheServer, { from, payload }: Of<'Overwrite'>): Reaction<CacheServer> {
  const { key, value, request } = payload;
  const [next, effects] = store(state, key, value, from);
  return [next, [...effects, send(from, 'Ack', { key, request })]];
}

function store(state: CacheServer, key: string, value: Value, by: ProcessId): Reaction<CacheServer> {
  const { ttl } = state.options;
  return [
    { ...state, entries: state.entries.set(key, { kind: 'value', value }) },
    [
      step('store', { key, value, by, old: entryOf(state, key) }),
      ttl > 0 ? startTimer('expiry', ttl, { key }, key) : cancelTimer('expiry', key),
    ],
  ];
}

function expire(state: CacheServer, { key }: Expiry): Reaction<CacheServer> {
  return [{ ...state, entries: state.entries.delete(key) }, [step('expire', { key, old: entryOf(state, key) })]];
}
