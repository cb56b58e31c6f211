/** The contents of the cache and of the database for one key, over a stretch of time. */
import type { EventId, ProcessId, RunSoFar, Scenario, TrueTime, World } from '../../toolkit.ts';
import { own, stateIn } from '../../toolkit.ts';
import { cacheIn, EMPTY, entryOf } from '../algorithm/cache-server.ts';
import { CACHE, DATABASE } from '../algorithm/cast.ts';
import { database, rowOf } from '../algorithm/database.ts';
import { type Entry, stepAt, type Value } from '../algorithm/messages.ts';

export interface Period {
  readonly from: TrueTime;
  readonly until: TrueTime;
  readonly entry: Entry;
}

interface Change {
  /** A crash does not record what it destroys. */
  readonly before: Entry | undefined;
  readonly after: Entry;
}

export function periodsOf(
  process: ProcessId,
  key: string,
  since: TrueTime,
  world: World,
  run: RunSoFar,
): readonly Period[] {
  const { trace, scenario } = run;
  const changes: (Change & { readonly at: TrueTime })[] = scenario.faults
    .filter((fault) => fault.kind === 'wipe' && fault.process === process && fault.at >= since && fault.at <= world.at)
    .map(({ at }) => ({ at, before: undefined, after: EMPTY }));
  for (let id = trace.countAt(since - 1); id < trace.length; id += 1) {
    const change = trace.lanes[trace.lane(id)] === process && changeAt(id, process, key, run);
    if (change) changes.push({ ...change, at: trace.at(id) });
  }
  changes.sort((a, b) => a.at - b.at);
  const initial = process === CACHE ? EMPTY : holding(initialValue(scenario, key));
  const current =
    process === CACHE ? entryOf(cacheIn(world), key) : holding(rowOf(stateIn(database, world, DATABASE), key));
  const first = since === 0 ? initial : changes.length === 0 ? current : changes[0]?.before;
  return [...(first ? [{ at: since, after: first }] : []), ...changes]
    .filter(({ after }, index, all) => JSON.stringify(after) !== JSON.stringify(all[index - 1]?.after))
    .map(({ at, after }, index, all) => ({ from: at, until: all[index + 1]?.at ?? Infinity, entry: after }));
}

function changeAt(id: EventId, process: ProcessId, key: string, { trace }: RunSoFar): Change | undefined {
  if (trace.kind(id) === 'crash' && process === CACHE) return { before: undefined, after: EMPTY };
  const step = stepAt(trace, id);
  if (step?.detail.key !== key) return undefined;
  const { name, detail } = step;
  if (name === 'commit') return { before: holding(detail.old), after: holding(detail.value) };
  if (name === 'lease') return { before: EMPTY, after: { kind: 'lease', token: detail.token, holder: detail.holder } };
  if (name === 'store') return { before: detail.old, after: holding(detail.value) };
  return name === 'delete' || name === 'expire' ? { before: detail.old, after: EMPTY } : undefined;
}

function holding(value: Value): Entry {
  return { kind: 'value', value };
}

function initialValue({ initial }: Scenario, key: string): Value {
  const value = own(initial[DATABASE] ?? {}, key);
  return value === undefined ? null : String(value);
}
