/** The sentence of the moment, for clients and the database. */
import { joined, listOf } from '../../../core/base/words.ts';
import type { ProcessId, RunSoFar, Scenario, Telling, Trace, TraceEvent, World } from '../../../core/sim/define.ts';
import { cacheIn, entryOf } from '../algorithm/cache-server.ts';
import { CACHE, DATABASE } from '../algorithm/cast.ts';
import { type StepNamed, shown, stepOf, type Value } from '../algorithm/messages.ts';
import { itemText, newerValue, recentSteps, sendBehind } from './history.ts';
import { ofDefer, ofDelete, ofExpire, ofRefuse, ofStore } from './tell-cache.ts';

export function tell(event: TraceEvent, world: () => World, scenario: Scenario, trace: Trace): Telling | undefined {
  const { process: who } = event;
  if (event.kind === 'restart' && who === CACHE) {
    const consequence = `${CACHE} is empty: it keeps values and leases in memory only.`;
    return { text: `${CACHE} restarts empty: it keeps values and leases in memory only.`, consequence };
  }
  if (event.kind === 'crash' && who !== undefined) return ofWriterCrash(who, world(), scenario);
  if (event.kind === 'step' && event.name === 'give-up')
    return {
      text: `${who} has no answer from ${DATABASE} after the last try, and gives up.`,
      title: `${who} gives up`,
    };
  const step = stepOf(event);
  const run = { scenario, trace };
  switch (step?.name) {
    case 'miss':
      return ofMiss(step);
    case 'hit':
      return ofHit(step, run);
    case 'query':
      return ofQuery(step, trace);
    case 'fetch':
      return ofFetch(step, run);
    case 'commit':
      return ofCommit(step, world, run);
    case 'bypass':
      return ofBypass(step);
    case 'retry':
      return { text: `${who} has no answer from ${DATABASE}, and asks again.`, title: `${who} asks again` };
    case 'defer':
      return ofDefer(step, trace);
    case 'store':
      return ofStore(step, world, run);
    case 'refuse':
      return ofRefuse(step, world(), run);
    case 'delete':
      return ofDelete(step, run);
    case 'expire':
      return ofExpire(step);
    default:
      return undefined;
  }
}

/** Tells a crash between the two halves of a write. */
function ofWriterCrash(who: ProcessId, world: World, { flaws }: Scenario): Telling | undefined {
  const deletesFirst = flaws.includes('delete-before-commit');
  const phase = world.processes.find(({ id }) => id === who)?.snapshot.value;
  if (phase !== (deletesFirst ? 'invalidating' : 'updating')) return undefined;
  const consequence = deletesFirst
    ? `${who} has sent the delete, but not the write.`
    : `${who} has sent a write to ${DATABASE}, but has not told ${CACHE}.`;
  return { text: `${who} crashes. ${consequence}`, title: `${who} crashes`, consequence };
}

function ofMiss({ process: who, detail: { key, token } }: StepNamed<'miss'>): Telling {
  const next =
    token === null ? `So ${who} asks ${DATABASE}.` : `${who} gets a lease, the permission to fill in the value.`;
  return {
    text: `${who} finds no ${key} in ${CACHE}: a miss. ${next}`,
    title: `${who} misses`,
    phrases: { now: 'a miss' },
    focus: { chain: 2, effects: token === null },
  };
}

function ofHit(step: StepNamed<'hit'>, run: RunSoFar): Telling {
  const { scenario, trace } = run;
  const { key, value } = step.detail;
  const newer = newerValue(key, value, run);
  if (newer !== undefined) return ofStaleHit(step, newer, run);
  const hits = recentSteps('hit', key, trace).filter(({ at, detail }) => at === step.at && detail.value === value);
  const readers = [...new Set(hits.map(({ process }) => process))];
  const isAlone = readers.length === 1;
  const settled = `${listOf(readers)} ${isAlone ? 'gets' : 'get'} ${itemText(key, value, scenario)} from ${CACHE}`;
  const focus = {
    chain: isAlone ? 2 : 0,
    effects: false,
    sends: isAlone ? [] : hits.map(({ id }) => sendBehind(id, trace)),
    settled: { type: ['Get', 'Hit'] },
  };
  const text = `${settled}: a hit${isAlone ? '' : ' for each'}.`;
  const telling = { text, title: `A hit: ${shown(value)}`, phrases: { settled }, focus };
  const fill = recentSteps('store', key, trace).findLast(({ id }) => id < sendBehind(step.id, trace));
  if (fill === undefined || readers.includes(fill.detail.by) || trace.word(trace.cause(fill.id)) !== 'Set')
    return telling;
  const { by } = fill.detail;
  const now = `${by} asked ${DATABASE} and filled ${CACHE}`;
  const also = [
    { type: 'Query', from: by, until: fill.at },
    { type: 'Row', to: by, until: fill.at },
    { type: 'Set', from: by, until: fill.at },
  ];
  return {
    ...telling,
    text: `After a miss, ${now}. Now ${text}`,
    phrases: { now, settled },
    focus: { ...focus, also },
  };
}

function ofStaleHit(
  { id, process: who, detail: { key, value } }: StepNamed<'hit'>,
  newer: Value,
  { scenario, trace }: RunSoFar,
): Telling {
  const commit = recentSteps('commit', key, trace).at(-1);
  const isBeforeDelete =
    scenario.flaws.every((flaw) => flaw === 'no-lease') &&
    commit?.detail.value === newer &&
    !recentSteps('delete', key, trace).some((one) => one.id > commit.id && one.id < sendBehind(id, trace));
  const fault = `the old ${itemText(key, value, scenario)}`;
  return {
    text: joined([
      `${who} gets ${fault} from ${CACHE}, although ${DATABASE} has ${shown(newer)}.`,
      isBeforeDelete && `No delete for that write had reached ${CACHE} when it answered.`,
    ]),
    title: `${who} reads an old value`,
    weight: 'harm',
    phrases: { fault },
    focus: { chain: 2, effects: false, fault: { type: 'Hit' } },
  };
}

/** Tells a herd of readers, whether or not a lease holds it back. */
function ofQuery({ detail: { key, by } }: StepNamed<'query'>, trace: Trace): Telling | undefined {
  const filled = recentSteps('store', key, trace).at(-1)?.id ?? -1;
  const queries = recentSteps('query', key, trace).filter(({ id }) => id > filled);
  const askers = new Set(queries.map(({ detail }) => detail.by));
  const lease = recentSteps('lease', key, trace).at(-1);
  if (lease?.detail.holder !== by)
    return askers.size < 3
      ? undefined
      : {
          text: `${askers.size} readers have asked ${DATABASE} for the same ${key}: a thundering herd.`,
          title: 'Many ask the database',
          weight: 'key',
          focus: { chain: 0, effects: false, counted: { type: 'Query', since: filled < 0 ? 0 : trace.at(filled) } },
        };
  const deferred = recentSteps('defer', key, trace).filter(({ id, detail }) => id > lease.id && detail.by !== by);
  const others = new Set(deferred.map(({ detail }) => detail.by)).size;
  if (others === 0 || lease.id < filled || queries.filter(({ id }) => id > lease.id).length > 1) return undefined;
  const settled = `Only ${by} got the lease and asks ${DATABASE}`;
  return {
    text: `${others + 1} readers found no ${key}. ${settled}. The ${others === 1 ? 'other was' : 'others were'} told to wait.`,
    title: 'One read for all',
    weight: 'key',
    phrases: { settled, now: 'to wait' },
    focus: {
      chain: 2,
      effects: false,
      also: [{ type: 'Wait', since: lease.at }],
      settled: { type: ['Miss', 'Query'] },
    },
  };
}

function ofFetch(
  { process: who, detail: { key, value, fills } }: StepNamed<'fetch'>,
  { scenario, trace }: RunSoFar,
): Telling {
  const bypass = fills ? undefined : recentSteps('bypass', key, trace).findLast(({ process }) => process === who);
  const cause = bypass?.detail.after === 'get' ? `, because no answer came from ${CACHE} in time` : '';
  const got = `${who} gets ${itemText(key, value, scenario)} from ${DATABASE}`;
  return {
    text: fills
      ? `${got}, and sends it to ${CACHE} in a set.`
      : `${got}${cause}. No set follows: a reader fills ${CACHE} only after the answer “miss”.`,
    title: `${who} reads ${shown(value)}`,
    focus: { chain: 2, effects: fills },
  };
}

function ofCommit(
  { detail: { key, value, by, request } }: StepNamed<'commit'>,
  world: () => World,
  { scenario, trace }: RunSoFar,
): Telling {
  const settled = `writes ${itemText(key, value, scenario)}`;
  const text = `${by} ${settled} to ${DATABASE}.`;
  const telling = {
    text,
    title: `${by} ${settled}`,
    phrases: { settled },
    focus: { chain: 1, effects: false, settled: { type: 'Update' } },
  };
  if (!scenario.flaws.includes('delete-before-commit')) return telling;
  const entry = entryOf(cacheIn(world()), key);
  if (entry.kind !== 'value' || entry.value === value) return telling;
  const fault = `the old ${shown(entry.value)}`;
  const deletion = recentSteps('delete', key, trace).findLast(
    ({ detail }) => detail.by === by && detail.request === request,
  );
  const fill = recentSteps('store', key, trace).at(-1);
  if (deletion === undefined || fill === undefined) return { ...telling, text: `${text} ${CACHE} still has ${fault}.` };
  const now = `${by}’s delete`;
  return {
    ...telling,
    text: `${now} came before the write of ${shown(value)}. In between, ${fill.detail.by} put ${fault} into ${CACHE}, and it is still there.`,
    title: 'The delete came too early',
    weight: 'harm',
    phrases: { now, settled: `the write of ${shown(value)}`, fault },
  };
}

function ofBypass({ process: who, detail: { key, after } }: StepNamed<'bypass'>): Telling {
  const texts = {
    get: `${who} has no answer from ${CACHE}, and asks ${DATABASE} instead.`,
    wait: `${who} was told to wait for ${key} at every try, and now asks ${DATABASE} without a lease.`,
    write: `${who} has no confirmation from ${CACHE} for the write of ${key}, and goes on without it.`,
  };
  return { text: texts[after], title: after === 'write' ? `${who} stops waiting` : `${who} asks ${DATABASE}` };
}
