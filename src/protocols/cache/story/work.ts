/** What the cache is for: fewer database reads, without old values that stay. */
import { say } from '#say';
import { wipedAt } from '../../common/past-events.ts';
import { diskMeasure } from '../../common/request-words.ts';
import type { ProcessId, RunResult, RunSoFar, Wait, World } from '../../toolkit.ts';
import { count, countMeasure, eventsOfKind, harmMeasure, own, stateIn } from '../../toolkit.ts';
import { cacheIn, cacheServer, mustWait } from '../algorithm/cache-server.ts';
import { CACHE, DATABASE } from '../algorithm/cast.ts';
import { database } from '../algorithm/database.ts';
import { messageAt, stepAt, stepsIn, type Value } from '../algorithm/messages.ts';
import { type StaleItem, staleItems } from '../claims/stale.ts';
import { sendBehind } from './history.ts';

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

/** Sets that were refused although no delete, expiry or crash had come since their miss. */
export function countWastedSets({ trace }: RunSoFar): number {
  if (trace.steps('refuse').length === 0) return 0;
  const changes = ['delete', 'expire', 'store', 'refuse'].flatMap((name) => trace.steps(name));
  const events = [...eventsOfKind(trace, 'send'), ...eventsOfKind(trace, 'crash'), ...changes];
  /** By key, the reader and token of each open miss. */
  const misses = new Map<string, Set<string>>();
  let wasted = 0;
  for (const id of events.filter((one) => trace.lanes[trace.lane(one)] === CACHE).sort((a, b) => a - b)) {
    const step = stepAt(trace, id);
    const isSet = step?.name === 'store' || step?.name === 'refuse';
    const message = messageAt(trace, isSet ? sendBehind(id, trace) : id);
    if (trace.kind(id) === 'crash') misses.clear();
    else if (message?.type === 'Miss') {
      const { key, token } = message.payload;
      misses.set(key, (misses.get(key) ?? new Set<string>()).add(`${trace.lanes[trace.to(id)]} ${token}`));
    } else if (message?.type === 'Set' && isSet) {
      const wasOpen = misses.get(step.detail.key)?.delete(`${step.detail.by} ${message.payload.token}`);
      if (wasOpen && step.name === 'refuse') wasted += 1;
    } else if (step) misses.delete(step.detail.key);
  }
  return wasted;
}

export function measures(world: World, run: RunSoFar): readonly RunResult[] {
  const { trace } = run;
  return [
    diskMeasure(hasLostRows(run)),
    harmMeasure('stale-values', 'The number of old values in the cache at the end', staleIn(world).length),
    harmMeasure('stale-hits', 'The number of hits with an old value', countStaleHits(run)),
    countMeasure('database-reads', 'The number of database reads', trace.steps('query').length),
  ];
}

/** By phase: what a client waits for, and from whom. */
const CLIENT_WAITS: Readonly<Record<string, readonly [string, ProcessId]>> = {
  getting: [`waits for ${CACHE} to answer a get`, CACHE],
  querying: [`got no value from ${CACHE}, and waits for ${DATABASE}`, DATABASE],
  updating: [`waits for ${DATABASE} to confirm a write`, DATABASE],
  invalidating: [`has told ${CACHE} of a write, and waits for its answer`, CACHE],
};

export function waitsFor(who: ProcessId, world: World): Wait | undefined {
  const pending = stateIn(database, world, who)?.pendingDeletes.size ?? 0;
  if (pending > 0)
    return { text: say`${who} has ${count(pending, 'delete')} that ${CACHE} has not confirmed.`, needs: [CACHE] };
  for (const [key, entry] of stateIn(cacheServer, world, who)?.entries.entries() ?? [])
    if (entry.kind === 'lease')
      return {
        text: say`${who} waits for ${entry.holder} to set ${key}, until the lease expires.`,
        needs: [entry.holder],
      };
  const phase = String(world.processes.find(({ id }) => id === who)?.snapshot.value);
  const told = say`${who} was told to wait`;
  if (phase === 'waiting')
    return {
      text: say`${told}, because the lease was taken.`,
      assumes: [mustWait],
      plain: say`${told}.`,
      needs: [CACHE],
    };
  const [text, other] = own(CLIENT_WAITS, phase) ?? [];
  return other === undefined ? undefined : { text: say`${who} ${text}.`, needs: [other] };
}
