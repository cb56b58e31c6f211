/** What resolvers held and when, against what the authority said: read from the trace, for drawing and for counting. */
import type { EventId, ProcessId, Scan, Scenario, Trace, TrueTime } from '../../../core/sim/define.ts';
import { isKeptForEver } from '../algorithm/cache.ts';
import { AUTHORITY } from '../algorithm/cast.ts';
import { type RecordDetail, stepAt } from '../algorithm/messages.ts';

/** One value of a record at the authority, until it was changed. */
export interface Edition extends RecordDetail {
  readonly from: TrueTime;
  /** null: still so. */
  readonly until: TrueTime | null;
}

/** One answer in one cache. */
export interface Holding extends RecordDetail {
  readonly resolver: ProcessId;
  readonly event: EventId;
  readonly from: TrueTime;
  /** When its time is over by the resolver's clock, was replaced, or was lost in a crash; Infinity: never. */
  readonly until: TrueTime;
}

/** A resolver's answer to a client. */
export interface Given extends RecordDetail {
  readonly resolver: ProcessId;
  readonly client: ProcessId;
  readonly cached: boolean;
  readonly event: EventId;
  readonly at: TrueTime;
}

type Editions = ReadonlyMap<string, readonly Edition[]>;

export interface CacheHistory {
  /** By name, in order. */
  readonly editions: Editions;
  readonly holdings: readonly Holding[];
  readonly given: readonly Given[];
}

/** A holding while the clock of its resolver runs: how much of its time is left at `since`, and at what rate it goes. */
interface Running extends Holding {
  readonly left: number;
  readonly since: TrueTime;
}

const MILLION = 1_000_000;

/** With the first records of the run, and the rules that it leaves out. */
export function scanCaches({ initial: { [AUTHORITY]: initial = {} }, flaws }: Scenario): Scan<CacheHistory> {
  const editions = new Map<string, Edition[]>();
  for (const [name, value] of Object.entries(initial))
    editions.set(name, [{ name, version: 1, value: String(value), from: 0, until: null }]);
  const running = new Map<string, Running>();
  const rates = new Map<ProcessId, number>();
  const holdings: Holding[] = [];
  const given: Given[] = [];
  const end = (key: string, at: TrueTime) => {
    const held = running.get(key);
    if (held !== undefined) holdings.push(ended(held, Math.min(at, expiryOf(held, rates))));
    running.delete(key);
  };
  const read = (trace: Trace, id: EventId) => {
    const kind = trace.kind(id);
    const process = trace.lanes[trace.lane(id)] ?? '';
    const at = trace.at(id);
    if (kind === 'clock') {
      for (const [key, held] of running)
        if (held.resolver === process) running.set(key, { ...held, left: leftAt(held, at, rates), since: at });
      rates.set(process, 1 + (trace.extra(id) as { readonly drift: number }).drift / MILLION);
    } else if (kind === 'crash') {
      for (const [key, { resolver }] of [...running]) if (resolver === process) end(key, at);
    }
    const step = stepAt(trace, id);
    if (step?.name === 'change') edit(editions, { ...step.detail, from: at, until: null });
    else if (step?.name === 'answer') given.push({ ...step.detail, resolver: process, event: id, at });
    else if (step?.name === 'store') {
      const { ttl, ...record } = step.detail;
      const key = `${process} ${record.name}`;
      end(key, at);
      const left = isKeptForEver(record.value, flaws) ? Number.POSITIVE_INFINITY : ttl;
      running.set(key, { ...record, resolver: process, event: id, from: at, until: 0, left, since: at });
    }
  };
  const result = () => {
    const lasting = [...running.values()].map((held) => ended(held, expiryOf(held, rates)));
    return { editions, holdings: [...holdings, ...lasting], given };
  };
  return { read, result };
}

function ended({ left: _, since: __, ...held }: Running, until: TrueTime): Holding {
  return { ...held, until };
}

function leftAt({ left, since, resolver }: Running, at: TrueTime, rates: ReadonlyMap<ProcessId, number>): number {
  return left - (at - since) * (rates.get(resolver) ?? 1);
}

function expiryOf({ left, since, resolver }: Running, rates: ReadonlyMap<ProcessId, number>): TrueTime {
  return since + left / (rates.get(resolver) ?? 1);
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
