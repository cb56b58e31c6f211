/** What resolvers held and when, against what the authority said: read from the trace, for drawing and for counting. */
import type { EventId, ProcessId, Scan, Scenario, Trace, TrueTime, Writable } from '../../toolkit.ts';
import { changesIn } from '../../toolkit.ts';
import { willExpire } from '../algorithm/cache.ts';
import { AUTHORITY } from '../algorithm/cast.ts';
import { flaws } from '../algorithm/listing.ts';
import { type RecordDetail, stepOf } from '../algorithm/messages.ts';

/** One value of a record at the authority, until it was changed. */
export interface Edition extends RecordDetail {
  readonly from: TrueTime;
  /** null: still so. */
  readonly until: TrueTime | null;
}

/** One answer in one cache. */
export interface Holding extends RecordDetail {
  readonly resolver: ProcessId;
  readonly from: TrueTime;
  /** When its time is over by the resolver's clock, was replaced, or was lost in a crash; Infinity: never. */
  readonly until: TrueTime;
}

/** A resolver's answer to a client. */
export interface Given extends RecordDetail {
  readonly resolver: ProcessId;
  readonly client: ProcessId;
  readonly cached: boolean;
  readonly at: TrueTime;
}

type Editions = ReadonlyMap<string, readonly Edition[]>;

export interface CacheHistory {
  /** By name, in order. */
  readonly editions: Editions;
  readonly holdings: readonly Holding[];
  readonly given: readonly Given[];
}

const MILLION = 1_000_000;

export function scanCaches(scenario: Scenario): Scan<CacheHistory> {
  const editions = new Map<string, Edition[]>();
  for (const [name, value] of Object.entries(scenario.initial[AUTHORITY] ?? {}))
    editions.set(name, [{ name, version: 1, value: String(value), from: 0, until: null }]);
  // The entries that are in a cache now. Their ends still move.
  const running = new Set<Writable<Holding>>();
  const rates = new Map<ProcessId, number>();
  const holdings: Holding[] = [];
  const given: Given[] = [];
  const read = (trace: Trace, id: EventId) => {
    if (!['step', 'clock', 'crash'].includes(trace.kind(id))) return;
    const event = trace.seen(id);
    const { at, process: resolver = '' } = event;
    const rate = rates.get(resolver) ?? 1;
    const step = stepOf(event);
    for (const held of [...running].filter((one) => one.resolver === resolver)) {
      if (event.kind === 'crash' || (step?.name === 'store' && step.detail.name === held.name)) {
        held.until = Math.min(held.until, at);
        running.delete(held);
      } else if (event.kind === 'clock' && held.until > at)
        held.until = at + ((held.until - at) * rate) / rateOf(event);
      else if (step?.name === 'answer' && step.detail.name === held.name) held.until = Math.max(held.until, at);
    }
    if (event.kind === 'clock') rates.set(resolver, rateOf(event));
    else if (step?.name === 'change') edit(editions, { ...step.detail, from: at, until: null });
    else if (step?.name === 'answer') given.push({ ...step.detail, resolver, at });
    else if (step?.name === 'store') {
      const { ttl, ...record } = step.detail;
      const rules = changesIn(scenario, { flaws }, resolver);
      const held = {
        ...record,
        resolver,
        from: at,
        until: willExpire({ rules }, record.value) ? at + ttl / rate : Infinity,
      };
      running.add(held);
      holdings.push(held);
    }
  };
  return { read, result: () => ({ editions, holdings, given }) };
}

function rateOf({ drift }: { readonly drift: number }): number {
  return 1 + drift / MILLION;
}

function edit(editions: Map<string, Edition[]>, edition: Edition): void {
  const before = editions.get(edition.name) ?? [{ name: edition.name, version: 0, value: null, from: 0, until: null }];
  const last = before.pop();
  if (last !== undefined) before.push({ ...last, until: edition.from }, edition);
  editions.set(edition.name, before);
}

/** When the authority had something newer than this version; Infinity: it has not. */
export function outdatedAt(editions: Editions, name: string, version: number): TrueTime {
  const all = editions.get(name) ?? [];
  // The authority counts a name's versions on its disk, one by one.
  return all[version - (all[0]?.version ?? 0)]?.until ?? Number.POSITIVE_INFINITY;
}
