/** Compares the cache with the database. No process can do that: it is for claims, outcomes and figures. */
import { stateIn, type World } from '../../../core/sim/define.ts';
import type { CacheServer } from '../algorithm/cache-server.ts';
import { CACHE, DATABASE } from '../algorithm/cast.ts';
import { type Database, database, rowOf } from '../algorithm/database.ts';
import { shown, type Value } from '../algorithm/messages.ts';

export interface StaleItem {
  readonly key: string;
  readonly cached: Value;
  readonly actual: Value;
}

export function staleItems(cache: CacheServer | undefined, stored: Database | undefined): readonly StaleItem[] {
  return (cache?.entries.entries() ?? []).flatMap(([key, entry]) => {
    const actual = rowOf(stored, key);
    return entry.kind === 'value' && entry.value !== actual ? [{ key, cached: entry.value, actual }] : [];
  });
}

export function tellStale({ key, cached, actual }: StaleItem): string {
  return `${CACHE} still has ${shown(cached)} for ${key}, but ${DATABASE} has ${shown(actual)}.`;
}

/** A sentence on something that may still remove an old value. undefined: nothing is under way or scheduled. */
export function tellRemedy(key: string, world: World): string | undefined {
  const stored = stateIn(database, world, DATABASE);
  if (stored?.pendingDeletes.get(key) !== undefined) return `${DATABASE} has yet to deliver its delete.`;
  if (stored !== undefined && stored.options.ttl > 0) return 'The old value has not expired yet.';
  const writer = world.processes.find(({ snapshot, status }) => snapshot.value === 'updating' && status !== 'crashed');
  if (writer !== undefined) return `${writer.id} has not finished a write.`;
  const isBusy =
    world.flights.some(({ type }) => ['Update', 'Committed', 'Delete', 'Overwrite', 'Set'].includes(type)) ||
    world.processes.some(({ inbox }) => inbox.length > 0);
  return isBusy ? 'Some messages have not been handled yet.' : undefined;
}
