/** A name server: the root and `com` refer to who knows more; the authority answers, and is where records change. */
import type { Json, Reaction, Result, World } from '../../toolkit.ts';
import { kind, PersistentMap, readTexts, reducer, stateIn } from '../../toolkit.ts';
import { AUTHORITY, ROOT, TOP_LEVEL } from './cast.ts';
import { type Of, send, step } from './messages.ts';
import type { DnsInput } from './options.ts';

interface RecordSet {
  /** null: deleted. */
  readonly value: string | null;
  /** Changes so far; 0 where the name has never been there. */
  readonly version: number;
}

/** On disk. */
interface ZoneFile {
  readonly records: PersistentMap<RecordSet>;
  /** By client: its last change. */
  readonly updates: PersistentMap<number>;
}

interface NameServer extends ZoneFile, Pick<DnsInput, 'id' | 'options'> {}

const EMPTY: ZoneFile = { records: PersistentMap.empty(), updates: PersistentMap.empty() };

function reply(state: NameServer, { from, payload: { id, name } }: Of<'Query'>): Reaction<NameServer> {
  const { ttl, negativeTtl, referralTtl } = state.options;
  if (state.id !== AUTHORITY) {
    const next = state.id === ROOT ? TOP_LEVEL : AUTHORITY;
    return [state, [send(from, 'Referral', { id, name, zone: next, server: next, ttl: referralTtl })]];
  }
  const { value, version } = state.records.get(name) ?? { value: null, version: 0 };
  return [state, [send(from, 'Answer', { id, name, value, version, ttl: value === null ? negativeTtl : ttl })]];
}

/** Nobody is told of a change: resolvers find out when their cache entries have expired. */
function update(state: NameServer, { from, payload }: Of<'Update'>): Reaction<NameServer> {
  const { request, name } = payload;
  const done = send(from, 'Updated', { request });
  if (state.id !== AUTHORITY || (state.updates.get(from) ?? 0) >= request) return [state, [done]];
  const value = payload.value === '' ? null : payload.value;
  const version = (state.records.get(name)?.version ?? 0) + 1;
  const records = state.records.set(name, { value, version });
  return [
    { ...state, records, updates: state.updates.set(from, request) },
    [step('change', { name, value, version }), done],
  ];
}

export const nameServer = reducer<NameServer, Of<'Query' | 'Update'>>({
  id: 'name-server',
  create: ({ id, options }: DnsInput) => ({ ...EMPTY, id, options }),
  on: { Query: reply, Update: update },
});

/** What the authority says now; null: there is no such name. */
export function recordOf(world: World, name: string): string | null {
  return stateIn(nameServer, world, AUTHORITY)?.records.get(name)?.value ?? null;
}

/** What a zone holds at time 0. */
export function readZone(values: Readonly<Record<string, Json>>): Result<ZoneFile, string> {
  return readTexts(values, (entries) => ({
    ...EMPTY,
    records: entries.reduce((all, [name, value]) => all.set(name, { value, version: 1 }), EMPTY.records),
  }));
}

export const nameServerKind = kind({
  machine: nameServer,
  storedValue: ({ records }, key) => records.get(key)?.value,
  durable: ['records', 'updates'],
  initial: readZone,
  initialHelp: { NAME: 'the record of any name, as text: www="10.0.0.1"' },
  role: () => 'serving',
  roles: ['serving'],
  facts: [
    { field: 'records', of: ({ records }) => records.size },
    ({ records }) =>
      records.entries().map(([name, { value, version }]) => {
        return { name, value: `${value ?? 'deleted'}, version ${version}`, stable: true };
      }),
  ],
});
