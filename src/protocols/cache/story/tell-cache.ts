/** The sentence of the moment, for the steps of the cache. */
import { say, type Words } from '#say';
import { type AtStep, joined, listOf, type Telling } from '../../toolkit.ts';
import { cacheIn, entryOf, mustWait, setCounts } from '../algorithm/cache-server.ts';
import { CACHE, DATABASE } from '../algorithm/cast.ts';
import { commitsFirst } from '../algorithm/client.ts';
import { type Detail, shown } from '../algorithm/messages.ts';
import { itemText, newerValue, recentSteps, sendBehind } from './history.ts';
import { tellRemedy } from './outcome.ts';

export function ofDefer({ event: { at }, detail: { key, holder }, past }: AtStep<Detail<'defer'>>): Telling {
  const readers = new Set(recentSteps('defer', key, past).flatMap((one) => (one.at === at ? [one.detail.by] : [])));
  return {
    text: say`${CACHE} has no ${key}, and has already given the lease to ${holder}. It tells ${listOf([...readers])} <now>to wait</now> and ask again.`,
    title: 'Told to wait',
    rule: mustWait,
    focus: { chain: 0, effects: false, also: [{ type: 'Wait', since: at }] },
  };
}

export function ofStore(at: AtStep<Detail<'store'>>): Telling {
  const { key, value, by } = at.detail;
  const newer = newerValue(key, value, at);
  if (newer !== undefined) return ofStaleStore(at, shown(newer));
  const settled = say`${CACHE} stores ${itemText(key, value, at.scenario)}`;
  const isFill = at.decided(setCounts) !== undefined;
  return {
    text: isFill
      ? say`After the miss, ${by} asked ${DATABASE}. Now <settled>${settled}</settled> for the next reader.`
      : say`${by} has sent a set instead of a delete, and <settled>${settled}</settled>.`,
    title: settled,
    despite: [setCounts],
    focus: { chain: isFill ? 3 : 1, effects: false, settled: { type: ['Set', 'Overwrite'] } },
  };
}

function ofStaleStore({ detail, scenario, past, world, decided }: AtStep<Detail<'store'>>, newer: string): Telling {
  const { key, value, by, old } = detail;
  const commit = recentSteps('commit', key, past).findLast((one) => one.detail.old === value);
  const deletion = commit && recentSteps('delete', key, past).find(({ id }) => id > commit.id);
  const isOvertaken = old.kind === 'value' && shown(old.value) === newer;
  const rival = isOvertaken ? recentSteps('store', key, past).at(-2) : (deletion ?? commit);
  const now = rival && `${rival.detail.by}’s ${isOvertaken ? 'newer set' : deletion ? 'delete' : 'write'}`;
  const fault = say`${CACHE} stores the old ${itemText(key, value, scenario)}`;
  const settled = say`${DATABASE} has ${newer}`;
  const isAfterDelete = deletion !== undefined && !isOvertaken;
  return {
    text: joined([
      say`${by}’s set arrives${now ? say` after ${isAfterDelete ? say`<now>${now}</now>` : now}` : ''}. <fault>${fault}</fault>, although <settled>${settled}</settled>.`,
      decided(setCounts)?.departs === false && 'No delete had cancelled the lease.',
      isAfterDelete && tellRemedy(key, world()) === undefined && 'No further delete is on its way.',
    ]),
    title: 'An old value is cached',
    weight: 'harm',
    rule: setCounts,
    despite: [setCounts],
    focus: {
      chain: 1,
      effects: false,
      sends: rival ? [sendBehind(rival.id, past)] : [],
      fault: { type: ['Set', 'Overwrite'], from: by },
    },
  };
}

export function ofRefuse(at: AtStep<Detail<'refuse'>>): Telling {
  const { past, scenario } = at;
  const { key, value, token, by } = at.detail;
  const deletion = recentSteps('delete', key, past).find(
    ({ detail: { old } }) => old.kind === 'lease' && old.token === token,
  );
  if (token === null)
    return { text: say`${by} got no lease, so ${CACHE} refuses the set.`, title: 'The set is refused', weight: 'key' };
  const now = deletion ? say`${deletion.detail.by}’s delete` : say`${by}’s lease`;
  const reason = deletion
    ? say`<now>${now}</now> has cancelled ${by}’s lease (the permission to set)`
    : say`<now>${now}</now> has ended`;
  const fault = newerValue(key, value, at) === undefined ? 'this set' : say`the old ${itemText(key, value, scenario)}`;
  const fill = entryOf(cacheIn(at.world()), key).kind === 'value' ? recentSteps('store', key, past).at(-1) : undefined;
  const kept = fill && say`It keeps the ${shown(fill.detail.value)} that ${fill.detail.by} has set.`;
  return {
    text: joined([say`${reason}, so <settled>${CACHE} refuses</settled> <fault>${fault}</fault>.`, kept]),
    title: 'The set is refused',
    weight: 'key',
    focus: {
      chain: 1,
      effects: false,
      sends: deletion ? [sendBehind(deletion.id, past)] : [],
      fault: { type: 'Set', from: by },
    },
  };
}

export function ofDelete({ event, detail, scenario, past, departed }: AtStep<Detail<'delete'>>): Telling {
  const { key, by, old, request } = detail;
  const now = by === DATABASE ? say`${by}’s own delete` : say`${by}’s delete`;
  const isEarly = departed(commitsFirst, by) !== undefined;
  const isRepeat = recentSteps('delete', key, past).some(
    (one) => one.id < event.id && one.detail.by === by && one.detail.request === request,
  );
  const subject = isRepeat
    ? say`<now>${now}</now> arrives again. It`
    : say`<now>${now}</now>, sent ${isEarly ? 'before' : 'after'} the write,`;
  const tell = (does: Words, title: string, weight: Telling['weight'] = 'key'): Telling => ({
    text: say`${subject} ${does}.`,
    title,
    weight,
    focus: { chain: isEarly || by === DATABASE ? 1 : 3, effects: false },
  });
  if (old.kind === 'lease') return tell(say`cancels ${old.holder}’s lease for ${key}`, 'The lease is cancelled');
  if (old.kind === 'value')
    return tell(say`removes ${itemText(key, old.value, scenario)} from ${CACHE}`, `${by} deletes ${shown(old.value)}`);
  return tell(
    say`finds no ${key} in ${CACHE}, and changes nothing`,
    'Nothing to delete',
    by === DATABASE ? 'detail' : 'turn',
  );
}

export function ofExpire({ detail: { key, old } }: AtStep<Detail<'expire'>>): Telling {
  if (old.kind !== 'lease')
    return { text: say`The cached ${key} expires, and ${CACHE} drops it.`, title: 'The value expires', weight: 'key' };
  const text = say`${old.holder}’s lease expires unused. ${CACHE} can now give one to another reader.`;
  return { text, title: 'The lease expires', weight: 'key', assumes: [setCounts] };
}
