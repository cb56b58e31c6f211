/** Whether an old value is left in the cache, or was read from it. */
import { say, type Words } from '#say';
import { shareOf } from '../../common/request-words.ts';
import type { OutcomeTelling, Risk, RunSoFar, World } from '../../toolkit.ts';
import { count, eventsOfKind, joined, stateIn } from '../../toolkit.ts';
import { cacheIn, cacheServer, givesLease } from '../algorithm/cache-server.ts';
import { CACHE, DATABASE } from '../algorithm/cast.ts';
import { database } from '../algorithm/database.ts';
import { messageAt, shown, stepsIn } from '../algorithm/messages.ts';
import type { StaleItem } from '../claims/stale.ts';
import { itemText, sendBehind } from './history.ts';
import { countStaleHits, countWastedSets, hasLostRows, staleIn } from './work.ts';

export function outcome(world: World, run: RunSoFar): OutcomeTelling {
  const { trace } = run;
  const [stale] = staleIn(world);
  if (hasLostRows(run))
    return {
      result: 'allowed',
      text: joined([say`${DATABASE} lost its data with its disk.`, stale && tellStale(stale)]),
    };
  if (stale !== undefined)
    return {
      result: 'allowed',
      text: say`${tellStale(stale)} ${tellRemedy(stale.key, world) ?? say`No delete is on its way, and the old value never expires.`}`,
    };
  const safe =
    cacheIn(world) === undefined
      ? say`${CACHE} is down, and has lost only copies.`
      : say`${CACHE} holds no old value at the end.`;
  const staleReads = countStaleHits(run);
  if (staleReads > 0)
    return {
      result: 'allowed',
      text: say`${count(staleReads, 'read')} got an old value from ${CACHE}, which holds none at the end.`,
    };
  if (trace.operations.length === 0) return { result: 'open', text: 'No client has read or written anything.' };
  const hits = trace.steps('hit').length;
  const reads = hits + trace.steps('fetch').length;
  const wasted = countWastedSets(run);
  if (wasted > 0)
    return {
      result: 'allowed',
      text: say`${count(reads - hits, 'read')} went to ${DATABASE}. ${CACHE} refused ${count(wasted, 'set')}, although no delete had come since the miss.`,
    };
  const load =
    hits > 0
      ? say`${shareOf(hits, reads, 'read')} ${hits === 1 ? say`was a hit` : 'were hits'}.`
      : say`${DATABASE} answered every read.`;
  return {
    result: 'fine',
    text: joined([safe, tellLostSet(world, run) ?? (reads > 0 && load)]),
    safe,
    risk: riskIn(world, run),
    assumes: [givesLease],
    plain: joined([safe, reads > 0 && load]),
  };
}

function valuesExpire(world: World): boolean {
  return (stateIn(cacheServer, world, CACHE)?.options.ttl ?? 0) > 0;
}

/** Only a writer's single delete has kept a later reader from the old value. */
function riskIn(world: World, { trace }: RunSoFar): Risk | undefined {
  const options = stateIn(database, world, DATABASE)?.options;
  if (options === undefined || options.databaseDeletes || valuesExpire(world)) return undefined;
  const misses = new Map(stepsIn('miss', trace).map(({ id, detail }) => [detail.key, id]));
  const isNeeded = stepsIn('delete', trace).some(
    ({ id, detail }) => detail.old.kind === 'value' && id < (misses.get(detail.key) ?? -1),
  );
  const text = say`${DATABASE} sends no deletes and values never expire, so an old value stays if a writer’s delete is lost.`;
  return isNeeded ? { text, damage: 'stale-after-write' } : undefined;
}

/** An old value can stay out only by luck, if its set needs no lease and is lost. */
function tellLostSet(world: World, { scenario, trace }: RunSoFar): Words | undefined {
  if (cacheIn(world) === undefined) return undefined;
  const rows = new Map(stepsIn('commit', trace).map(({ detail }) => [detail.key, detail.value]));
  const arrived = new Set([...trace.steps('store'), ...trace.steps('refuse')].map((id) => sendBehind(id, trace)));
  for (const loss of eventsOfKind(trace, 'lost')) {
    const send = trace.cause(loss);
    const message = messageAt(trace, send);
    const needsNoLease = message?.type === 'Overwrite' || (message?.type === 'Set' && message.payload.token === null);
    if (!needsNoLease || arrived.has(send)) continue;
    const { key, value } = message.payload;
    if (rows.has(key) && rows.get(key) !== value)
      return say`${trace.lanes[trace.lane(send)]}’s set was lost, so it could not put the old ${itemText(key, value, scenario)} there.`;
  }
  return undefined;
}

function tellStale({ key, cached, actual }: StaleItem): Words {
  return say`${CACHE} still has ${shown(cached)} for ${key}, but ${DATABASE} has ${shown(actual)}.`;
}

/** A sentence on something that may still remove an old value. undefined: nothing is under way or scheduled. */
export function tellRemedy(key: string, world: World): Words | undefined {
  const stored = stateIn(database, world, DATABASE);
  if (stored?.pendingDeletes.get(key) !== undefined) return say`${DATABASE} has yet to deliver its delete.`;
  if (valuesExpire(world)) return say`The old value has not expired yet.`;
  const writer = world.processes.find(({ snapshot, status }) => snapshot.value === 'updating' && status !== 'crashed');
  if (writer !== undefined) return say`${writer.id} has not finished a write.`;
  const isBusy =
    world.flights.some(({ type }) => ['Update', 'Committed', 'Delete', 'Overwrite', 'Set'].includes(type)) ||
    world.processes.some(({ inbox }) => inbox.length > 0);
  return isBusy ? say`Some messages have not been handled yet.` : undefined;
}
