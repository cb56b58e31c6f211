/** The messages and steps of a look-aside cache (Nishtala et al. 2013, figure 1 and §3.2.1). */
import { abridged, type EventsOf, message, type ProcessId, vocabularyOf } from '../../toolkit.ts';

/** null: the database has no such row. That answer is cached like any other. */
export type Value = string | null;
/** The cache's content for one key. */
export type Entry =
  | { readonly kind: 'empty' }
  | { readonly kind: 'lease'; readonly token: string; readonly holder: ProcessId }
  | { readonly kind: 'value'; readonly value: Value };

type Key = { readonly key: string };
type Item = Key & { readonly value: Value };
type Request = Key & { readonly request: number };
/** The token is null without leases. */
type Lease = { readonly token: string | null };
type From = { readonly by: ProcessId };
type Change = Key & { readonly old: Entry };

const LONGEST_VALUE = 16;

export function shown(value: Value): string {
  return value === null ? '“no row”' : abridged(value.trim(), LONGEST_VALUE) || '“”';
}

export const messages = {
  Get: message<Request>({ caption: ({ key }) => `get ${shown(key)}` }),
  Hit: message<Request & Item>({ reply: true, tone: 'leading', caption: ({ value }) => `hit: ${shown(value)}` }),
  Miss: message<Request & Lease>({
    reply: true,
    tone: 'seeking',
    caption: ({ token }) => (token === null ? 'miss' : 'miss + lease'),
  }),
  Wait: message<Request>({ reply: true, tone: 'seeking', caption: () => 'wait' }),
  Query: message<Request>({ tone: 'following', caption: () => 'read' }),
  Row: message<Request & Item>({ reply: true, tone: 'following', caption: ({ value }) => shown(value) }),
  Set: message<Item & Lease>({ tone: 'leading', caption: ({ value }) => `set ${shown(value)}` }),
  Update: message<Request & Item>({ tone: 'following', caption: ({ value }) => `write ${shown(value)}` }),
  Committed: message<Request>({ reply: true, tone: 'following', caption: () => 'ok' }),
  Delete: message<Request>({ tone: 'seeking', caption: () => 'delete' }),
  /** A writer that does not delete sends this instead. It needs no lease. */
  Overwrite: message<Request & Item>({ tone: 'leading', caption: ({ value }) => `set ${shown(value)}` }),
  Ack: message<Request>({ reply: true, caption: () => 'ok' }),
};

export const steps = {
  lease: (who: ProcessId, { key, holder }: Key & { readonly token: string; readonly holder: ProcessId }) =>
    `${who} gives ${holder} the lease for ${key}`,
  defer: (who: ProcessId, { key, by }: Key & Lease & From & { readonly holder: ProcessId | null }) =>
    `${who} tells ${by} to wait for ${key}`,
  store: (who: ProcessId, { key, value }: Change & Item & From) => `${who} stores ${key}=${shown(value)}`,
  refuse: (who: ProcessId, { key, value, by }: Item & Lease & From) =>
    `${who} refuses ${key}=${shown(value)} from ${by}`,
  delete: (who: ProcessId, { key, by }: Change & Request & From) => `${who} deletes ${key} for ${by}`,
  expire: (who: ProcessId, { key, old }: Change) => `${who} drops the expired ${old.kind} of ${key}`,
  query: (who: ProcessId, { key, by }: Key & From) => `${who} looks up ${key} for ${by}`,
  commit: (who: ProcessId, { key, value }: Request & Item & From & { readonly old: Value }) =>
    `${who} commits ${key}=${shown(value)}`,
  miss: (who: ProcessId, { key }: Key & Lease) => `${who} misses ${key} in the cache`,
  hit: (who: ProcessId, { key, value }: Item) => `${who} gets ${key}=${shown(value)} from the cache`,
  fetch: (who: ProcessId, { key, value }: Item & { readonly fills: boolean }) =>
    `${who} gets ${key}=${shown(value)} from the database`,
  bypass: (who: ProcessId, { key }: Key & { readonly after: 'get' | 'wait' | 'write' }) =>
    `${who} stops waiting for the cache on ${key}`,
  retry: (who: ProcessId, { key }: Key) => `${who} asks the database about ${key} again`,
};

export type CacheEvent = EventsOf<typeof messages>;
export type Of<Type extends CacheEvent['type']> = Extract<CacheEvent, { type: Type }>;
export type Detail<Name extends keyof typeof steps> = Parameters<(typeof steps)[Name]>[1];
export const { send, step, lastStep, stepOf, stepAt, stepsIn, messageOf, messageAt } = vocabularyOf(messages, steps);
