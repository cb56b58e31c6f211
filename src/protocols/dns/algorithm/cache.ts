/** What a resolver remembers, and for how long. Times are µs on its monotonic clock. */
import { type Micros, PersistentMap, type ProcessId, rulesOver } from '../../toolkit.ts';
import { AUTHORITY, ROOT, TOP_LEVEL } from './cast.ts';
import type { Answer, Referral } from './messages.ts';
import type { DnsInput } from './options.ts';

interface Entry {
  readonly storedAt: Micros;
  readonly ttl: Micros;
}

export interface Cache {
  readonly answers: PersistentMap<Answer & Entry & { readonly expires: boolean }>;
  /** By zone. */
  readonly referrals: PersistentMap<Referral & Entry>;
}

type Ruled = Pick<DnsInput, 'rules'>;
type Caching = Ruled & { readonly cache: Cache };

export const EMPTY_CACHE: Cache = { answers: PersistentMap.empty(), referrals: PersistentMap.empty() };

export const rule = rulesOver(({ rules }: Ruled) => rules, {
  age: ['time', 'the time that the entry has been in the cache'],
  ttl: ['time', 'the time to live of the entry'],
  id: ['number', 'the query id in the reply'],
  awaited: ['number', 'the id of the last query for this name'],
  tries: ['number', 'the queries sent to this name server'],
});

export const answerIsValid = rule('answer-valid', {
  says: 'The cache has an answer whose time to live is not over.',
  source: 'RFC 1035 §3.2.1',
  facts: ['age', 'ttl'],
  is: 'age < ttl',
});

export function cachedAnswer(state: Caching, name: string, now: Micros): Omit<Answer, 'id'> | undefined {
  const entry = state.cache.answers.get(name);
  if (entry === undefined) return undefined;
  if (!entry.expires) return { ...entry, ttl: 0 };
  const age = now - entry.storedAt;
  return answerIsValid(state, { age, ttl: entry.ttl }) ? { ...entry, ttl: Math.max(0, entry.ttl - age) } : undefined;
}

export const referralIsValid = rule('referral-valid', {
  says: 'Otherwise it asks the nearest name server whose cached referral is still valid, or else the root.',
  source: 'RFC 1034 §5.3.3',
  facts: ['age', 'ttl'],
  is: 'age < ttl',
});

export function nearestServer(state: Caching, now: Micros): ProcessId {
  const referrals = [AUTHORITY, TOP_LEVEL].flatMap((zone) => state.cache.referrals.get(zone) ?? []);
  return referrals.find(({ storedAt, ttl }) => referralIsValid(state, { age: now - storedAt, ttl }))?.server ?? ROOT;
}

export const addressExpires = rule('address-expires', {
  says: 'An address is cached with its time to live, not for ever.',
  source: 'RFC 1035 §3.2.1',
  is: 'true',
});

export const absenceExpires = rule('absence-expires', {
  says: 'The answer “no such name” has a time to live too.',
  source: 'RFC 2308 §5',
  is: 'true',
});

export function willExpire(state: Ruled, value: string | null): boolean {
  return value === null ? absenceExpires(state) : addressExpires(state);
}

export function withAnswer(state: Caching, answer: Answer, storedAt: Micros): Cache {
  const entry = { ...answer, storedAt, expires: willExpire(state, answer.value) };
  return { ...state.cache, answers: state.cache.answers.set(answer.name, entry) };
}

export function withReferral({ cache }: Caching, referral: Referral, storedAt: Micros): Cache {
  return { ...cache, referrals: cache.referrals.set(referral.zone, { ...referral, storedAt }) };
}
