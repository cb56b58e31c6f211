/**
 * A recursive resolver: it asks from the root down to the authority on behalf of its clients, and caches what it learns
 * (RFC 1034 §5.3.3). Its cache is in memory: after a crash it asks again.
 */
import { cancelTimer, kind, ok, own, type ProcessId, type Reaction, reducer, startTimer } from '../../toolkit.ts';
import { type Cache, cachedAnswer, EMPTY_CACHE, nearestServer, rule, withAnswer, withReferral } from './cache.ts';
import { type Answer, type Of, send, step } from './messages.ts';
import { readZone } from './name-server.ts';
import type { DnsInput } from './options.ts';

interface Search {
  readonly server: ProcessId;
  /** Of the query that is awaited. */
  readonly id: number;
  readonly tries: number;
  readonly waiting: readonly { readonly client: ProcessId; readonly request: number }[];
}

interface Resolver extends Pick<DnsInput, 'options' | 'rules'> {
  readonly cache: Cache;
  /** Lookups under way, by name: however many ask, there is one search. */
  readonly searches: Readonly<Record<string, Search>>;
  /** Number of the last query; those of different lives differ, so that no old answer passes for a new one. */
  readonly queries: number;
}

type Next = Reaction<Resolver>;

/** Queries of one life at most. */
const A_LIFE = 1_000_000;

function create({ options, rules, incarnation }: DnsInput): Resolver {
  return { cache: EMPTY_CACHE, searches: {}, queries: incarnation * A_LIFE, options, rules };
}

function handleLookup(state: Resolver, { from, payload, reading }: Of<'Lookup'>): Next {
  const { name, request } = payload;
  const known = cachedAnswer(state, name, reading.monotonic);
  const asker = { client: from, request };
  if (known !== undefined) return [state, answer(asker, known, true)];
  const search = own(state.searches, name);
  if (search === undefined) return query(state, name, nearestServer(state, reading.monotonic), 1, [asker]);
  const isRepeated = search.waiting.some(({ client, request }) => client === from && request === asker.request);
  return [isRepeated ? state : withSearch(state, name, { ...search, waiting: [...search.waiting, asker] }), []];
}

export const repeatsQuery = rule('repeats-query', {
  says: 'Resolvers and clients do not wait for ever: they time out, and may ask again.',
  source: 'RFC 1035 §7.2',
  is: 'true',
});

function query(state: Resolver, name: string, server: ProcessId, tries: number, waiting: Search['waiting']): Next {
  const id = state.queries + 1;
  return [
    withSearch({ ...state, queries: id }, name, { server, id, tries, waiting }),
    [
      send(server, 'Query', { id, name }),
      ...(repeatsQuery(state) ? [startTimer('retry', state.options.timeout, { name }, name)] : []),
    ],
  ];
}

export const replyCounts = rule('reply-counts', {
  says: 'The reply answers the last query for this name.',
  source: 'RFC 1035 §4.1.1',
  facts: ['id', 'awaited'],
  is: 'id = awaited',
});

/** One step down: the server of the next zone is asked, and cached. */
function handleReferral(state: Resolver, { payload, reading }: Of<'Referral'>): Next {
  const search = own(state.searches, payload.name);
  if (search === undefined || !replyCounts(state, { id: payload.id, awaited: search.id })) return [state, []];
  const cache = withReferral(state, payload, reading.monotonic);
  return query({ ...state, cache }, payload.name, payload.server, 1, search.waiting);
}

/** The authority has answered: cached for its time to live, and sent to all who wait. */
function handleAnswer(state: Resolver, { payload, reading }: Of<'Answer'>): Next {
  const { name, value, version, ttl } = payload;
  const search = own(state.searches, name);
  if (search === undefined || !replyCounts(state, { id: payload.id, awaited: search.id })) return [state, []];
  const cache = withAnswer(state, payload, reading.monotonic);
  return [
    withoutSearch({ ...state, cache }, name),
    [
      cancelTimer('retry', name),
      step('store', { name, value, version, ttl }),
      ...search.waiting.flatMap((asker) => answer(asker, payload, false)),
    ],
  ];
}

export const triesAgain = rule('tries-again', {
  says: 'It has asked this name server fewer than 3 times.',
  source: 'RFC 1035 §7.2; the limit is Lightcone’s',
  facts: ['tries'],
  is: 'tries < 3',
});

function retry(state: Resolver, { name }: { readonly name: string }): Next {
  const search = own(state.searches, name);
  if (search === undefined) return [state, []];
  const { server, tries, waiting } = search;
  if (triesAgain(state, { tries })) return query(state, name, server, tries + 1, waiting);
  const failed = { name, value: null, status: 'failed', ttl: 0 } as const;
  return [
    withoutSearch(state, name),
    [
      step('fail', { name, server }),
      ...waiting.map(({ client, request }) => send(client, 'Result', { request, ...failed })),
    ],
  ];
}

function answer(
  { client, request }: Search['waiting'][number],
  { name, value, version, ttl }: Omit<Answer, 'id'>,
  cached: boolean,
) {
  const status = value === null ? 'none' : 'found';
  return [
    step('answer', { client, name, value, version, cached }),
    send(client, 'Result', { request, name, value, status, ttl }),
  ];
}

function withSearch(state: Resolver, name: string, search: Search): Resolver {
  return { ...state, searches: { ...state.searches, [name]: search } };
}

function withoutSearch(state: Resolver, name: string): Resolver {
  const { [name]: _, ...searches } = state.searches;
  return { ...state, searches };
}

type ResolverEvent = Of<'Lookup' | 'Referral' | 'Answer'> | { readonly type: 'retry'; readonly name: string };

export const resolver = reducer<Resolver, ResolverEvent>({
  id: 'resolver',
  create,
  on: { Lookup: handleLookup, Referral: handleReferral, Answer: handleAnswer, retry },
});

export const resolverKind = kind({
  machine: resolver,
  storedValue: ({ cache }, key) => cache.answers.get(key)?.value,
  timers: ['retry'],
  // Older links may give a resolver records. It stores nothing, so they are ignored.
  initial: (values) => {
    const zone = readZone(values);
    return zone.ok ? ok(undefined) : zone;
  },
  initialHelp: {},
  role: ({ searches }) => (Object.keys(searches).length === 0 ? 'resting' : 'walking'),
  badge: ({ cache }) => `${cache.answers.size} cached`,
  facts: [
    { field: 'cached', of: ({ cache }) => cache.answers.size },
    { field: 'referrals', of: ({ cache }) => cache.referrals.size },
    { field: 'lookups', of: ({ searches }) => Object.keys(searches).length },
    ({ searches }) => {
      const lookups = Object.entries(searches).map(([name, { server }]) => `${name} at ${server}`);
      return [{ name: 'looks up', value: lookups.join(', ') || '–' }];
    },
    ({ cache }) => cache.answers.entries().map(([name, { value }]) => ({ name, value: value ?? 'does not exist' })),
    ({ cache }) => cache.referrals.entries().map(([zone, { server }]) => ({ name: `zone ${zone}`, value: server })),
  ],
});
