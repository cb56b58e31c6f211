/** Maelstrom's four services, as pure functions. */
import { assert, unreachable } from '../../../core/base/assert.ts';
import { PersistentMap } from '../../../core/base/persistent-map.ts';
import type { Json } from '../../../core/model/scenario.ts';
import { canonicalText } from '../exact-json.ts';
import type { Body, Random } from '../workloads/workload.ts';
import { execute, keyOf, notSupported } from './key-value.ts';

export const SERVICE_NAMES = ['lin-kv', 'seq-kv', 'lww-kv', 'lin-tso'] as const;
export type ServiceName = (typeof SERVICE_NAMES)[number];

export type ServiceState =
  | { readonly kind: 'lin-tso'; readonly next: number }
  | { readonly kind: 'lin-kv'; readonly store: PersistentMap<Json> }
  | Sequential
  | LastWriteWins;

interface Sequential {
  readonly kind: 'seq-kv';
  /** The latest versions, newest first. */
  readonly stores: readonly PersistentMap<Json>[];
  readonly version: number;
  /** The version that each sender saw last. */
  readonly seen: PersistentMap<number>;
}

interface LastWriteWins {
  readonly kind: 'lww-kv';
  readonly replicas: readonly [Replica, Replica];
}

interface Replica {
  /** A Lamport clock. */
  readonly clock: number;
  readonly store: PersistentMap<Stamped>;
  /** Writes that the other replica has not merged yet. */
  readonly unsent: PersistentMap<Stamped>;
}

interface Stamped {
  readonly clock: number;
  readonly value: Json;
}

type Served = readonly [state: ServiceState, answer: Body];

/** Versions that `seq-kv` keeps, as in Maelstrom. */
export const KEPT_VERSIONS = 32;
const EMPTY = PersistentMap.empty<never>();

export function initialService(kind: ServiceName): ServiceState {
  switch (kind) {
    case 'lin-tso':
      return { kind, next: 0 };
    case 'lin-kv':
      return { kind, store: EMPTY };
    case 'seq-kv':
      return { kind, stores: [EMPTY], version: 0, seen: EMPTY };
    case 'lww-kv': {
      const replica = { clock: 0, store: EMPTY, unsent: EMPTY };
      return { kind, replicas: [replica, replica] };
    }
    default:
      return unreachable(kind);
  }
}

export function serve(state: ServiceState, sender: string, request: Body, random: Random): Served {
  switch (state.kind) {
    case 'lin-tso':
      return request.type === 'ts'
        ? [
            { ...state, next: state.next + 1 },
            { type: 'ts_ok', ts: state.next },
          ]
        : [state, notSupported('ts')];
    case 'lin-kv': {
      const [store, answer] = applyTo(state.store, request);
      return [{ ...state, store }, answer];
    }
    case 'seq-kv':
      return serveSequential(state, sender, request, random);
    case 'lww-kv':
      return serveLastWriteWins(state, request, random);
    default:
      return unreachable(state);
  }
}

/** Returns the same store if no value changes. */
function applyTo(store: PersistentMap<Json>, request: Body): readonly [PersistentMap<Json>, Body] {
  const key = keyOf(request);
  const current = store.get(key);
  const { answer, written } = execute(request, current);
  const isSame = written === undefined || (current !== undefined && canonicalText(current) === canonicalText(written));
  return [isSame ? store : store.set(key, written), answer];
}

/** A request runs on a random version since the sender's last. If it would change that one, it runs on the newest. */
function serveSequential(state: Sequential, sender: string, request: Body, random: Random): Served {
  const { stores, version, seen } = state;
  const age = Math.floor(random() * Math.min(stores.length, version - (seen.get(sender) ?? 0) + 1));
  const [newest] = stores;
  const old = stores[age];
  assert(newest !== undefined && old !== undefined, 'seq-kv draws among the versions that it keeps');
  const [tried, staleAnswer] = applyTo(old, request);
  if (tried === old) return [{ ...state, seen: seen.set(sender, version - age) }, staleAnswer];
  const [store, answer] = applyTo(newest, request);
  const kept = [store, ...stores.slice(0, KEPT_VERSIONS - 1)];
  return [{ ...state, stores: kept, version: version + 1, seen: seen.set(sender, version + 1) }, answer];
}

/** Before every second request, on average, one replica merges into the other. Then a random one answers. */
function serveLastWriteWins(state: LastWriteWins, request: Body, random: Random): Served {
  const shuffled = ([a, b]: readonly [Replica, Replica]): readonly [Replica, Replica] =>
    random() < 0.5 ? [a, b] : [b, a];
  const [replica, other] = shuffled(random() < 0.5 ? merged(...shuffled(state.replicas)) : state.replicas);
  const { clock, store, unsent } = replica;
  const key = keyOf(request);
  const { answer, written } = execute(request, store.get(key)?.value);
  if (written === undefined) return [{ ...state, replicas: [replica, other] }, answer];
  const stamped = { clock, value: written };
  const changed = { clock: clock + 1, store: store.set(key, stamped), unsent: unsent.set(key, stamped) };
  return [{ ...state, replicas: [changed, other] }, answer];
}

/** The source wins a tie. */
function merged(source: Replica, target: Replica): readonly [Replica, Replica] {
  let { store, unsent } = target;
  for (const [key, stamped] of source.unsent.entries()) {
    if (stamped.clock < (store.get(key)?.clock ?? 0)) continue;
    store = store.set(key, stamped);
    unsent = unsent.delete(key);
  }
  return [
    { ...source, unsent: EMPTY },
    { clock: Math.max(source.clock, target.clock), store, unsent },
  ];
}
