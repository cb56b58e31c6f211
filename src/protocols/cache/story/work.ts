/** What the cache is for: fewer database reads, without old values that stay. */
import { count, joined } from '../../../core/base/words.ts';
import type { Measure, OutcomeTelling, ProcessId, RunSoFar, Wait, World } from '../../../core/sim/define.ts';
import { eventsOfKind, stateIn } from '../../../core/sim/define.ts';
import { wipedAt } from '../../common/past-events.ts';
import { damageCount, diskMeasure, shareOf } from '../../common/request-words.ts';
import { cacheIn, cacheServer } from '../algorithm/cache-server.ts';
import { CACHE, DATABASE } from '../algorithm/cast.ts';
import { database } from '../algorithm/database.ts';
import { messageAt, stepsIn, type Value } from '../algorithm/messages.ts';
import { type StaleItem, staleItems, tellRemedy, tellStale } from '../claims/stale.ts';
import { itemText, sendBehind } from './history.ts';

export function outcome(world: World, run: RunSoFar): OutcomeTelling {
  const { trace } = run;
  const [stale] = staleIn(world);
  if (hasLostRows(run))
    return { result: 'harm', text: joined([`${DATABASE} lost its data with its disk.`, stale && tellStale(stale)]) };
  if (stale !== undefined)
    return {
      result: 'harm',
      text: `${tellStale(stale)} ${tellRemedy(stale.key, world) ?? 'No delete is on its way, and the old value never expires.'}`,
    };
  const safe =
    cacheIn(world) === undefined
      ? `${CACHE} is down, and has lost only copies.`
      : `${CACHE} holds no old value at the end.`;
  const staleReads = countStaleHits(run);
  if (staleReads > 0)
    return {
      result: 'harm',
      text: joined([
        `${count(staleReads, 'read')} got an old value from ${CACHE}, which holds none at the end.`,
        run.scenario.flaws.length === 0 && `Even with leases, ${CACHE} serves its copy until a delete arrives.`,
      ]),
    };
  if (trace.operations.length === 0) return { result: 'open', text: 'No client has read or written anything.' };
  const hits = trace.steps('hit').length;
  const reads = hits + trace.steps('fetch').length;
  const load =
    hits > 0
      ? `${shareOf(hits, reads, 'read')} ${hits === 1 ? 'was a hit' : 'were hits'}.`
      : `${DATABASE} answered every read.`;
  return { result: 'fine', text: joined([safe, tellLostSet(world, run) ?? (reads > 0 && load)]), safe };
}

/** A flaw can stay hidden because the set with the old value was lost. */
function tellLostSet(world: World, { scenario, trace }: RunSoFar): string | undefined {
  if (scenario.flaws.length === 0 || cacheIn(world) === undefined) return undefined;
  const rows = new Map(stepsIn('commit', trace).map(({ detail }) => [detail.key, detail.value]));
  const arrived = new Set([...trace.steps('store'), ...trace.steps('refuse')].map((id) => sendBehind(id, trace)));
  for (const loss of eventsOfKind(trace, 'lost')) {
    const send = trace.cause(loss);
    const message = messageAt(trace, send);
    if (arrived.has(send) || (message?.type !== 'Set' && message?.type !== 'Overwrite')) continue;
    const { key, value } = message.payload;
    if (rows.has(key) && rows.get(key) !== value)
      return `${trace.lanes[trace.lane(send)]}’s set was lost, so it could not put the old ${itemText(key, value, scenario)} there.`;
  }
  return undefined;
}

function staleIn(world: World): readonly StaleItem[] {
  return staleItems(cacheIn(world), stateIn(database, world, DATABASE));
}

function hasLostRows(run: RunSoFar): boolean {
  const at = wipedAt(run, DATABASE);
  return (
    at >= 0 &&
    (Object.hasOwn(run.scenario.initial, DATABASE) || stepsIn('commit', run.trace).some((one) => one.at < at))
  );
}

/** Hits whose value the database had replaced by the time they reached the reader. */
function countStaleHits({ trace }: RunSoFar): number {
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
  switch (world.processes.find(({ id }) => id === who)?.snapshot.value) {
    case 'getting':
      return { text: `${who} waits for ${CACHE} to answer a get.`, needs: [CACHE] };
    case 'waiting':
      return { text: `${who} was told to wait, because the lease was taken.`, needs: [CACHE] };
    case 'querying':
      return { text: `${who} got no value from ${CACHE}, and waits for ${DATABASE}.`, needs: [DATABASE] };
    case 'updating':
      return { text: `${who} waits for ${DATABASE} to confirm a write.`, needs: [DATABASE] };
    case 'invalidating':
      return { text: `${who} has told ${CACHE} of a write, and waits for its answer.`, needs: [CACHE] };
    default:
      return undefined;
  }
}
