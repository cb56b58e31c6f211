/** What the cache promises. Reads may be stale between a commit and its delete, so linearizability is not claimed. */
import type { Claim, EventId, LiveWorld, ProcessId, Situation, Step } from '../../toolkit.ts';
import { broken, PersistentMap, situationAt, stateOf, undecided, upheld } from '../../toolkit.ts';
import { cacheServer } from '../algorithm/cache-server.ts';
import { CACHE, DATABASE } from '../algorithm/cast.ts';
import { type Database, database, rowOf } from '../algorithm/database.ts';
import { messageOf, shown, stepOf, steps, type Value } from '../algorithm/messages.ts';
import { PAPER } from '../algorithm/options.ts';
import { staleItems } from './stale.ts';

interface History {
  /** By key and value, the commit that replaced this value. */
  readonly replaced: PersistentMap<EventId>;
  /** By key, the latest delete. */
  readonly deleted: PersistentMap<EventId>;
}

export const noStaleFill: Claim<History, Step<typeof steps, 'commit' | 'delete' | 'store'>> = {
  id: 'no-stale-fill',
  claim: 'After a delete, the cache stores no value that the database had already replaced by then.',
  source: `${PAPER}, §3.2.1`,
  on: ['commit', 'delete', 'store'],
  start: { replaced: PersistentMap.empty(), deleted: PersistentMap.empty() },
  observe(history, world, { id, name, detail }) {
    const { replaced, deleted } = history;
    const item = (value: Value) => JSON.stringify([detail.key, value]);
    if (name === 'delete') return [{ replaced, deleted: deleted.set(detail.key, id) }, undefined];
    if (name === 'commit')
      return [{ deleted, replaced: replaced.set(item(detail.old), id).delete(item(detail.value)) }, undefined];
    const commit = replaced.get(item(detail.value)) ?? Infinity;
    const deletion = deleted.get(detail.key) ?? -1;
    if (deletion < commit || detail.value === rowOf(databaseIn(world), detail.key)) return [history, undefined];
    const message = `${CACHE} stores the old ${shown(detail.value)} after a newer write and a delete.`;
    return [history, broken([commit, deletion, id], message)];
  },
};

interface Writes {
  /** By key, the latest commit, and its client and request number. */
  readonly latest: PersistentMap<{ readonly commit: EventId; readonly request: string }>;
  /** The requests whose delete or set has reached the cache. */
  readonly told: PersistentMap<true>;
}

export const cacheConverges: Claim<Writes> = {
  id: 'cache-converges',
  claim: 'Once the cache has been told of a key’s last write, it keeps no other value for that key.',
  source: `${PAPER}, §2, §4.1`,
  on: ['commit', 'receive'],
  start: { latest: PersistentMap.empty(), told: PersistentMap.empty() },
  observe(writes, _, event) {
    const step = stepOf(event);
    if (step?.name === 'commit') {
      const { key, by, request } = step.detail;
      return [
        { ...writes, latest: writes.latest.set(key, { commit: step.id, request: `${by}/${request}` }) },
        undefined,
      ];
    }
    if (event.kind !== 'receive') return [writes, undefined];
    const message = messageOf(event);
    if (message?.type !== 'Delete' && message?.type !== 'Overwrite') return [writes, undefined];
    return [{ ...writes, told: writes.told.set(`${event.from}/${message.payload.request}`, true) }, undefined];
  },
  conclude({ latest, told }, world) {
    const stored = databaseIn(world);
    const stale = staleItems(stateOf(cacheServer, world.snapshotOf(CACHE)), stored);
    if (stale.length === 0 || world.statusOf(CACHE) === 'crashed') return upheld();
    if (Number(world.option('ttl', CACHE)) > 0) return undecided('An old value has not expired yet.');
    for (const { key, cached } of stale) {
      const write = latest.get(key);
      if (write === undefined || rowOf(stored, key) === null)
        return undecided('Nothing is promised: the database has lost its disk.');
      const isTold = world.option('databaseDeletes', DATABASE)
        ? stored?.pendingDeletes.get(key) === undefined
        : told.get(write.request);
      if (isTold)
        return broken([write.commit], `${CACHE} was told of the last write, but keeps the old ${shown(cached)}.`);
    }
    return undecided('Nothing is promised: a delete is missing or unconfirmed.');
  },
};

export const staleHit = situationAt(steps, 'hit', {
  id: 'stale-hit',
  title: 'A reader gets an old value from the cache',
  when: ({ key, value }, _, world) => value !== rowOf(databaseIn(world), key),
});

/** Memory: by key, the client of the latest commit. */
export const staleAfterWrite: Situation<PersistentMap<ProcessId>, Step<typeof steps, 'commit' | 'hit'>> = {
  id: 'stale-after-write',
  title: 'The cache still serves an old value after the write has ended',
  on: ['commit', 'hit'],
  start: PersistentMap.empty(),
  observe(writers, world, step) {
    const { key, value } = step.detail;
    if (step.name === 'commit') return [writers.set(key, step.detail.by), undefined];
    const writer = writers.get(key);
    if (writer === undefined || value === rowOf(databaseIn(world), key)) return [writers, undefined];
    const phase = world.statusOf(writer) === 'crashed' ? 'idle' : String(world.snapshotOf(writer).value);
    const stale = staleItems(stateOf(cacheServer, world.snapshotOf(CACHE)), databaseIn(world));
    const stays = !['updating', 'invalidating'].includes(phase) && stale.some((one) => one.key === key);
    return [writers, stays ? [step.id] : undefined];
  },
};

export const setRefused = situationAt(steps, 'refuse', {
  id: 'set-refused',
  title: 'A set without a valid lease is refused',
});

function databaseIn(world: LiveWorld): Database | undefined {
  return stateOf(database, world.snapshotOf(DATABASE));
}
