/** The sentence of the moment, for clients and the database. */
import { say } from '#say';
import { type AtEvent, type AtStep, joined, listOf, narration, type Occasion, type Telling } from '../../toolkit.ts';
import { cacheIn, entryOf, mustWait } from '../algorithm/cache-server.ts';
import { CACHE, DATABASE } from '../algorithm/cast.ts';
import { commitsFirst, writerDeletes } from '../algorithm/client.ts';
import { type Detail, type messages, shown, stepAt, type steps, type Value } from '../algorithm/messages.ts';
import { itemText, newerValue, recentSteps, sendBehind } from './history.ts';
import { ofDefer, ofDelete, ofExpire, ofRefuse, ofStore } from './tell-cache.ts';

type AtResult<Name extends 'hit' | 'fetch'> = Occasion & { readonly detail: Detail<Name> };

export const tell = narration<typeof messages, typeof steps>({
  steps: {
    miss: ofMiss,
    hit: ofHit,
    query: ofQuery,
    fetch: ofFetch,
    commit: ofCommit,
    bypass: ofBypass,
    retry: ({ who }) => ({
      text: say`${who} has no answer from ${DATABASE}, and asks again.`,
      title: `${who} asks again`,
    }),
    defer: ofDefer,
    store: ofStore,
    refuse: ofRefuse,
    delete: ofDelete,
    expire: ofExpire,
  },
  events: {
    crash: ofWriterCrash,
    respond: ofResponse,
    restart({ who }) {
      const why = say`it keeps values and leases in memory only.`;
      return who === CACHE
        ? { text: say`${who} restarts empty: ${why}`, consequence: say`${who} is empty: ${why}` }
        : undefined;
    },
    step({ who, event }) {
      const text = say`${who} has no answer from ${DATABASE} after the last try, and gives up.`;
      return event.name === 'give-up' ? { text, title: `${who} gives up` } : undefined;
    },
  },
});

/** The lab's own sentence for the answer to a user's read would hide whether it was a hit. */
function ofResponse(at: Occasion): Telling | undefined {
  const { event, past } = at;
  const steps = [1, 2].map((back) =>
    past.cause(event.id - back) === past.cause(event.id) ? stepAt(past, event.id - back) : undefined,
  );
  const step = steps.find((one) => one !== undefined);
  if (step?.name === 'hit') return ofHit({ ...at, detail: step.detail });
  return step?.name === 'fetch' ? ofFetch({ ...at, detail: step.detail }) : undefined;
}

/** Tells a crash between the two halves of a write. */
function ofWriterCrash({ who, world, departed }: AtEvent<'crash'>): Telling | undefined {
  const deletesFirst = departed(commitsFirst, who) !== undefined;
  const phase = world().processes.find(({ id }) => id === who)?.snapshot.value;
  if (phase !== (deletesFirst ? 'invalidating' : 'updating')) return undefined;
  const consequence = deletesFirst
    ? say`${who} has sent the delete, but not the write.`
    : say`${who} has sent a write to ${DATABASE}, but has not told ${CACHE}.`;
  return { text: say`${who} crashes. ${consequence}`, title: `${who} crashes`, consequence };
}

function ofMiss({ who, detail: { key, token } }: AtStep<Detail<'miss'>>): Telling {
  const next =
    token === null ? say`So ${who} asks ${DATABASE}.` : say`${who} gets a lease, the permission to fill in the value.`;
  return {
    text: say`${who} finds no ${key} in ${CACHE}: <now>a miss</now>. ${next}`,
    title: `${who} misses`,
    focus: { chain: 2, effects: token === null },
  };
}

function ofHit(at: AtResult<'hit'>): Telling {
  const { event, scenario, past } = at;
  const { key, value } = at.detail;
  const newer = newerValue(key, value, at);
  if (newer !== undefined) return ofStaleHit(at, newer);
  const hits = recentSteps('hit', key, past).filter((one) => one.at === event.at && one.detail.value === value);
  const readers = [...new Set(hits.map(({ process }) => process))];
  const isAlone = readers.length === 1;
  const settled = say`${listOf(readers)} ${isAlone ? 'gets' : 'get'} ${itemText(key, value, scenario)} from ${CACHE}`;
  const focus = {
    chain: isAlone ? 2 : 0,
    effects: false,
    sends: isAlone ? [] : hits.map(({ id }) => sendBehind(id, past)),
    settled: { type: ['Get', 'Hit'] },
  };
  const text = say`<settled>${settled}</settled>: a hit${isAlone ? '' : ' for each'}.`;
  const telling = { text, title: `A hit: ${shown(value)}`, focus };
  const fill = recentSteps('store', key, past).findLast(({ id }) => id < sendBehind(event.id, past));
  if (fill === undefined || readers.includes(fill.detail.by) || past.word(past.cause(fill.id)) !== 'Set')
    return telling;
  const { by } = fill.detail;
  const also = [
    { type: 'Query', from: by, until: fill.at },
    { type: 'Row', to: by, until: fill.at },
    { type: 'Set', from: by, until: fill.at },
  ];
  return {
    ...telling,
    text: say`After a miss, <now>${by} asked ${DATABASE} and filled ${CACHE}</now>. Now ${text}`,
    focus: { ...focus, also },
  };
}

function ofStaleHit({ who, event, detail, scenario, past, departed }: AtResult<'hit'>, newer: Value): Telling {
  const { key, value } = detail;
  const commit = recentSteps('commit', key, past).at(-1);
  const isBeforeDelete =
    !departed(commitsFirst) &&
    !departed(writerDeletes) &&
    commit?.detail.value === newer &&
    !recentSteps('delete', key, past).some((one) => one.id > commit.id && one.id < sendBehind(event.id, past));
  return {
    text: joined([
      say`${who} gets <fault>the old ${itemText(key, value, scenario)}</fault> from ${CACHE}, although ${DATABASE} has ${shown(newer)}.`,
      isBeforeDelete && say`No delete for that write had reached ${CACHE} when it answered.`,
    ]),
    title: `${who} reads an old value`,
    despite: [commitsFirst, writerDeletes],
    weight: 'harm',
    focus: { chain: 2, effects: false, fault: { type: 'Hit' } },
  };
}

/** Tells a herd of readers, whether or not a lease holds it back. */
function ofQuery({ detail: { key, by }, past, departed }: AtStep<Detail<'query'>>): Telling | undefined {
  const filled = recentSteps('store', key, past).at(-1)?.id ?? -1;
  const queries = recentSteps('query', key, past).filter(({ id }) => id > filled);
  const askers = new Set(queries.map(({ detail }) => detail.by));
  const lease = recentSteps('lease', key, past).at(-1);
  if (lease?.detail.holder !== by || departed(mustWait)?.result === false)
    return askers.size < 3
      ? undefined
      : {
          text: say`${askers.size} readers have asked ${DATABASE} for the same ${key}: a thundering herd.`,
          title: 'Many ask the database',
          despite: [mustWait],
          weight: 'key',
          focus: { chain: 0, effects: false, counted: { type: 'Query', since: filled < 0 ? 0 : past.at(filled) } },
        };
  const deferred = recentSteps('defer', key, past).filter(({ id, detail }) => id > lease.id && detail.by !== by);
  const others = new Set(deferred.map(({ detail }) => detail.by)).size;
  if (others === 0 || lease.id < filled || queries.filter(({ id }) => id > lease.id).length > 1) return undefined;
  const settled = say`Only ${by} got the lease and asks ${DATABASE}`;
  return {
    text: say`${others + 1} readers found no ${key}. <settled>${settled}</settled>. The ${others === 1 ? 'other was' : 'others were'} told <now>to wait</now>.`,
    title: 'One read for all',
    weight: 'key',
    focus: {
      chain: 2,
      effects: false,
      also: [{ type: 'Wait', since: lease.at }],
      settled: { type: ['Miss', 'Query'] },
    },
  };
}

function ofFetch({ who, detail: { key, value, fills }, scenario, past }: AtResult<'fetch'>): Telling {
  const bypass = fills ? undefined : recentSteps('bypass', key, past).findLast(({ process }) => process === who);
  const cause = bypass?.detail.after === 'get' ? say`, because no answer came from ${CACHE} in time` : '';
  const got = say`${who} gets ${itemText(key, value, scenario)} from ${DATABASE}`;
  return {
    text: fills
      ? say`${got}, and sends it to ${CACHE} in a set.`
      : say`${got}${cause}. No set follows: a reader fills ${CACHE} only after the answer “miss”.`,
    title: `${who} reads ${shown(value)}`,
    focus: { chain: 2, effects: fills },
  };
}

function ofCommit({ detail, scenario, past, world, departed }: AtStep<Detail<'commit'>>): Telling {
  const { key, value, by, request } = detail;
  const settled = say`writes ${itemText(key, value, scenario)}`;
  const focus = { chain: 1, effects: false, settled: { type: 'Update' } };
  const plain = { text: say`${by} <settled>${settled}</settled> to ${DATABASE}.`, title: `${by} ${settled}`, focus };
  if (!departed(commitsFirst, by)) return plain;
  const entry = entryOf(cacheIn(world()), key);
  const isDeleted = recentSteps('delete', key, past).some(
    (one) => one.detail.by === by && one.detail.request === request,
  );
  const fill = recentSteps('store', key, past).at(-1);
  if (entry.kind !== 'value' || entry.value === value || !isDeleted || fill === undefined) return plain;
  const fault = say`the old ${shown(entry.value)}`;
  const now = say`${by}’s delete`;
  return {
    text: say`<now>${now}</now> came before <settled>the write of ${shown(value)}</settled>. In between, ${fill.detail.by} put <fault>${fault}</fault> into ${CACHE}, and it is still there.`,
    title: 'The delete came too early',
    weight: 'harm',
    focus,
  };
}

function ofBypass({ who, detail: { key, after } }: AtStep<Detail<'bypass'>>): Telling {
  const texts = {
    get: say`${who} has no answer from ${CACHE}, and asks ${DATABASE} instead.`,
    wait: say`${who} was told to wait for ${key} at every try, and now asks ${DATABASE} without a lease.`,
    write: say`${who} has no confirmation from ${CACHE} for the write of ${key}, and goes on without it.`,
  };
  if (after !== 'write') return { text: texts[after], title: `${who} asks ${DATABASE}` };
  return { text: texts.write, title: `${who} stops waiting`, why: say`${CACHE} has not confirmed the write.` };
}
