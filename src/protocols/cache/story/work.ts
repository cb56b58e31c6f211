/** What the cache is for: fewer database reads, without old values that stay. */
import { own } from '../../../core/base/own.ts';
import { count } from '../../../core/base/words.ts';
import {
  type Measure,
  type ProcessId,
  type RunSoFar,
  stateIn,
  type Wait,
  type World,
} from '../../../core/sim/define.ts';
import { wipedAt } from '../../common/past-events.ts';
import { damageCount, diskMeasure } from '../../common/request-words.ts';
import { cacheIn, cacheServer } from '../algorithm/cache-server.ts';
import { CACHE, DATABASE } from '../algorithm/cast.ts';
import { database } from '../algorithm/database.ts';
import { stepsIn, type Value } from '../algorithm/messages.ts';
import { type StaleItem, staleItems } from '../claims/stale.ts';

export function staleIn(world: World): readonly StaleItem[] {
  return staleItems(cacheIn(world), stateIn(database, world, DATABASE));
}

export function hasLostRows(run: RunSoFar): boolean {
  const at = wipedAt(run, DATABASE);
  return (
    at >= 0 &&
    (Object.hasOwn(run.scenario.initial, DATABASE) || stepsIn('commit', run.trace).some((one) => one.at < at))
  );
}

/** Hits whose value the database had replaced by the time they reached the reader. */
export function countStaleHits({ trace }: RunSoFar): number {
  const rows = new Map<string, Value>();
  let stale = 0;
  for (const { detail } of [...stepsIn('commit', trace), ...stepsIn('hit', trace)].sort((a, b) => a.id - b.id)) {
    if ('old' in detail) rows.set(detail.key, detail.value);
    else if (rows.has(detail.key) && rows.get(detail.key) !== detail.value) stale += 1;
  }
  return stale;
}

export function measures(world: World, run: RunSoFar): readonly Measure[] {
  const { trace } = run;
  return [
    diskMeasure(hasLostRows(run)),
    damageCount('old values in the cache at the end', staleIn(world).length),
    damageCount('hits with an old value', countStaleHits(run)),
    { name: 'The number of database reads', text: String(trace.steps('query').length) },
  ];
}

/** By phase: what a client waits for, and from whom. */
const CLIENT_WAITS: Readonly<Record<string, readonly [string, ProcessId]>> = {
  getting: [`waits for ${CACHE} to answer a get`, CACHE],
  waiting: ['was told to wait, because the lease was taken', CACHE],
  querying: [`got no value from ${CACHE}, and waits for ${DATABASE}`, DATABASE],
  updating: [`waits for ${DATABASE} to confirm a write`, DATABASE],
  invalidating: [`has told ${CACHE} of a write, and waits for its answer`, CACHE],
};

export function waitsFor(who: ProcessId, world: World): Wait | undefined {
  const pending = stateIn(database, world, who)?.pendingDeletes.size ?? 0;
  if (pending > 0)
    return { text: `${who} has ${count(pending, 'delete')} that ${CACHE} has not confirmed.`, needs: [CACHE] };
  for (const [key, entry] of stateIn(cacheServer, world, who)?.entries.entries() ?? [])
    if (entry.kind === 'lease')
      return {
        text: `${who} waits for ${entry.holder} to set ${key}, until the lease expires.`,
        needs: [entry.holder],
      };
  const [text, other] = own(CLIENT_WAITS, String(world.processes.find(({ id }) => id === who)?.snapshot.value)) ?? [];
  return other === undefined ? undefined : { text: `${who} ${text}.`, needs: [other] };
}
