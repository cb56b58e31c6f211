/** The sentence of the moment, for the steps of the cache. */
import { joined, listOf } from '../../../core/base/words.ts';
import type { FocusSpec, RunSoFar, Telling, Trace, World } from '../../../core/sim/define.ts';
import { restartAfter } from '../../common/restarts.ts';
import { cacheIn, entryOf } from '../algorithm/cache-server.ts';
import { CACHE, DATABASE } from '../algorithm/cast.ts';
import { type StepNamed, shown } from '../algorithm/messages.ts';
import { tellRemedy } from '../claims/stale.ts';
import { itemText, newerValue, recentSteps, sendBehind } from './history.ts';

const ARRIVAL: FocusSpec = { chain: 1, effects: false };

export function ofDefer({ at, detail: { key, holder } }: StepNamed<'defer'>, trace: Trace): Telling {
  const readers = new Set(
    recentSteps('defer', key, trace)
      .filter((one) => one.at === at)
      .map(({ detail }) => detail.by),
  );
  return {
    text: `${CACHE} has no ${key}, and has already given the lease to ${holder}. It tells ${listOf([...readers])} to wait and ask again.`,
    title: 'Told to wait',
    phrases: { now: 'to wait' },
    focus: { chain: 0, effects: false, also: [{ type: 'Wait', since: at }] },
  };
}

export function ofStore(step: StepNamed<'store'>, world: () => World, run: RunSoFar): Telling {
  const { key, value, by, old } = step.detail;
  const newer = newerValue(key, value, run);
  if (newer !== undefined) return ofStaleStore(step, shown(newer), world(), run);
  const settled = `${CACHE} stores ${itemText(key, value, run.scenario)}`;
  const isFill = run.trace.word(run.trace.cause(step.id)) === 'Set';
  const replaced = old.kind === 'value' && old.value !== value ? ` That replaces ${shown(old.value)}.` : '';
  return {
    text: isFill
      ? `After the miss, ${by} asked ${DATABASE}. Now ${settled} for the next reader.`
      : `${by} has sent a set instead of a delete, and ${settled}.${replaced}`,
    title: settled,
    weight: isFill && old.kind === 'value' && old.value === value ? 'detail' : 'turn',
    phrases: { settled },
    focus: { chain: isFill ? 3 : 1, effects: false, settled: { type: ['Set', 'Overwrite'] } },
  };
}

function ofStaleStore(
  { id, detail: { key, value, by, old } }: StepNamed<'store'>,
  newer: string,
  world: World,
  { scenario, trace }: RunSoFar,
): Telling {
  const commit = recentSteps('commit', key, trace).findLast(({ detail }) => detail.old === value);
  const deletion = commit && recentSteps('delete', key, trace).find(({ id }) => id > commit.id);
  const isOvertaken = old.kind === 'value' && shown(old.value) === newer;
  const rival = isOvertaken ? recentSteps('store', key, trace).at(-2) : (deletion ?? commit);
  const now = rival && `${rival.detail.by}’s ${{ store: 'newer set', delete: 'delete', commit: 'write' }[rival.name]}`;
  const fault = `${CACHE} stores the old ${itemText(key, value, scenario)}`;
  const settled = `${DATABASE} has ${newer}`;
  const hadLease = old.kind === 'lease' && trace.word(trace.cause(id)) === 'Set';
  const isLasting = rival?.name === 'delete' && tellRemedy(key, world) === undefined;
  return {
    text: joined([
      `${by}’s set arrives${now ? ` after ${now}` : ''}. ${fault}, although ${settled}.`,
      hadLease && 'No delete had cancelled the lease.',
      isLasting && 'No further delete is on its way.',
    ]),
    title: 'An old value is cached',
    weight: 'harm',
    phrases: { fault, settled, ...(rival?.name === 'delete' && now && { now }) },
    focus: {
      ...ARRIVAL,
      also: rival ? [{ type: trace.word(trace.cause(rival.id)), from: rival.detail.by }] : [],
      fault: { type: ['Set', 'Overwrite'], from: by },
    },
  };
}

export function ofRefuse(
  { detail: { key, value, token, by } }: StepNamed<'refuse'>,
  world: World,
  run: RunSoFar,
): Telling {
  const { trace } = run;
  const end = (['delete', 'expire', 'store'] as const)
    .flatMap((name) => recentSteps(name, key, trace))
    .find(({ detail: { old } }) => old.kind === 'lease' && old.token === token);
  const fault =
    newerValue(key, value, run) === undefined ? 'this set' : `the old ${itemText(key, value, run.scenario)}`;
  const fill = entryOf(cacheIn(world), key).kind === 'value' ? recentSteps('store', key, trace).at(-1) : undefined;
  const kept = fill && `the ${shown(fill.detail.value)} that ${fill.detail.by} has set`;
  const otherSets = fill && fill.detail.by !== by ? [fill] : [];
  const focus: FocusSpec = {
    ...ARRIVAL,
    sends: otherSets.map(({ id }) => sendBehind(id, trace)),
    settled: { type: 'Set', from: otherSets.map(({ detail }) => detail.by) },
    fault: { type: 'Set', from: by },
  };
  const telling = (reason: string): Telling => ({
    text: `${reason}, so ${CACHE} refuses ${fault}.${kept ? ` It keeps ${kept}.` : ''}`,
    title: 'The set is refused',
    weight: 'key',
    phrases: { fault: `refuses ${fault}`, ...(kept && { settled: kept }) },
    focus,
  });
  if (end?.name === 'delete') {
    const now = `${end.detail.by}’s delete`;
    return {
      ...telling(`${now} has cancelled ${by}’s lease (the permission to set)`),
      phrases: { now, fault, settled: `${CACHE} refuses` },
      focus: { ...focus, also: [{ type: 'Delete', from: end.detail.by, until: end.at }] },
    };
  }
  if (end?.name === 'expire') return telling(`${by}’s lease has expired`);
  if (end?.name === 'store') return telling(`An earlier set has ended ${by}’s lease`);
  const lease = recentSteps('lease', key, trace).find(({ detail }) => detail.token === token);
  const isForgotten = lease !== undefined && restartAfter(trace, lease.id) !== undefined;
  return telling(isForgotten ? `${by}’s lease was lost in a crash` : `${by}’s lease is no longer valid`);
}

export function ofDelete(
  { id, detail: { key, by, old, request } }: StepNamed<'delete'>,
  { scenario, trace }: RunSoFar,
): Telling {
  const now = by === DATABASE ? `${by}’s own delete` : `${by}’s delete`;
  const isEarly = by !== DATABASE && scenario.flaws.includes('delete-before-commit');
  const isRepeat = recentSteps('delete', key, trace).some(
    (one) => one.id < id && one.detail.by === by && one.detail.request === request,
  );
  const subject = isRepeat ? `${now} arrives again. It` : `${now}, sent ${isEarly ? 'before' : 'after'} the write,`;
  const common = { phrases: { now }, focus: { chain: isEarly || by === DATABASE ? 1 : 3, effects: false } };
  if (old.kind === 'lease')
    return {
      ...common,
      text: `${subject} cancels ${old.holder}’s lease for ${key}.`,
      title: 'The lease is cancelled',
      weight: 'key',
    };
  if (old.kind === 'value')
    return {
      ...common,
      text: `${subject} removes ${itemText(key, old.value, scenario)} from ${CACHE}.`,
      title: `${by} deletes ${shown(old.value)}`,
      weight: 'key',
    };
  return {
    ...common,
    text: `${subject} finds no ${key} in ${CACHE}, and changes nothing.`,
    title: 'Nothing to delete',
    weight: by === DATABASE ? 'detail' : 'turn',
  };
}

export function ofExpire({ detail: { key, old } }: StepNamed<'expire'>): Telling {
  return old.kind === 'lease'
    ? {
        text: `${old.holder}’s lease expires unused. ${CACHE} can now give one to another reader.`,
        title: 'The lease expires',
        weight: 'key',
      }
    : { text: `The cached ${key} expires, and ${CACHE} drops it.`, title: 'The value expires', weight: 'key' };
}
