/** Compares the cache with the database. No process can do that: it is for claims, outcomes and figures. */
import type { CacheServer } from '../algorithm/cache-server.ts';
import { type Database, rowOf } from '../algorithm/database.ts';
import type { Value } from '../algorithm/messages.ts';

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
