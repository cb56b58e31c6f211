/** Grants, beliefs and writes read off a trace, for the drawing. */
import type { EventId, ProcessId, Scan, Trace, TraceEvent, TrueTime } from '../../sim/define.ts';
import { partOf } from './cast.ts';
import { stepOf } from './messages.ts';

interface Span {
  readonly process: ProcessId;
  readonly from: TrueTime;
  readonly until: TrueTime;
}

export interface Tenure extends Span {
  readonly token: number;
  readonly event: EventId;
}

/** From `at` on the lease lasts until `until`, unless it is renewed again. */
export interface Renewal {
  readonly at: TrueTime;
  readonly until: TrueTime;
  readonly token: number;
  readonly event: EventId;
}

/** A write, or a read that was refused. */
export interface WriteAttempt {
  readonly sentAt: TrueTime;
  readonly at: TrueTime;
  readonly process: ProcessId;
  readonly token: number;
  readonly accepted: boolean;
  /** The highest token that the resource had seen by then. */
  readonly highest: number;
  readonly event: EventId;
}

export interface Ownership {
  readonly granted: readonly Tenure[];
  readonly believed: readonly Tenure[];
  readonly renewals: readonly Renewal[];
  /** Who asked for the lease and did not get it. */
  readonly denied: readonly { readonly process: ProcessId; readonly at: TrueTime; readonly event: EventId }[];
  readonly writes: readonly WriteAttempt[];
  /** Times at which a process could not know that time passed. */
  readonly stopped: readonly (Span & { readonly how: 'paused' | 'down' })[];
  /** From when on the resource had seen this token and none higher. */
  readonly highest: readonly { readonly from: TrueTime; readonly token: number }[];
  /** When the latest grant or renewal runs out. */
  readonly expiresAt: TrueTime;
}

const OPEN = Number.POSITIVE_INFINITY;

/** What is not over has no end yet. */
export function scanOwnership(): Scan<Ownership> {
  const all: Draft = {
    granted: [],
    believed: [],
    renewals: [],
    denied: [],
    stopped: [],
    writes: [],
    highest: [],
    expiresAt: 0,
  };
  const read = (trace: Trace, id: EventId) => {
    const [kind, at, process = ''] = [trace.kind(id), trace.at(id), trace.lanes[trace.lane(id)]];
    if (kind === 'step') handleStep(all, trace, trace.seen(id));
    if (['pause', 'resume', 'crash', 'restart'].includes(kind)) close(all.stopped, at, process);
    if (kind === 'crash') close(all.believed, at, process);
    if (kind === 'pause' || kind === 'crash')
      all.stopped.push({ process, from: at, until: OPEN, how: kind === 'pause' ? 'paused' : 'down' });
  };
  return { read, result: () => all };
}

/** What touches the time from `from` on; what is not over goes on until `now`. */
export function ownershipBetween(all: Ownership, from: TrueTime, now: TrueTime): Ownership {
  const spans = <One extends Span>(list: readonly One[]) =>
    list
      .filter((one) => one.until >= from && one.from <= now)
      .map((one) => ({ ...one, until: Math.min(one.until, now) }));
  return {
    granted: spans(all.granted),
    believed: spans(all.believed),
    stopped: spans(all.stopped),
    renewals: all.renewals.filter(({ at, until }) => until >= from && at <= now),
    denied: all.denied.filter(({ at }) => at >= from && at <= now),
    writes: all.writes.filter(({ at }) => at >= from && at <= now),
    highest: all.highest.filter((one, place) => one.from <= now && (all.highest[place + 1]?.from ?? OPEN) >= from),
    expiresAt: all.expiresAt,
  };
}

type Draft = { -readonly [Field in keyof Ownership]: Ownership[Field] extends readonly (infer One)[] ? One[] : number };

function handleStep(all: Draft, trace: Trace, event: TraceEvent): void {
  const { granted, believed, renewals, denied, writes, highest } = all;
  const step = stepOf(event);
  if (step === undefined) return;
  const { id, at, process, name, detail } = step;
  const begun = { event: id, from: at, until: OPEN };
  switch (name) {
    case 'grant':
      close(granted, at);
      granted.push({ ...begun, process: detail.client ?? '', token: detail.token });
      all.expiresAt = at + detail.ttl;
      break;
    case 'renew':
      all.expiresAt = at + detail.ttl;
      renewals.push({ at, until: all.expiresAt, token: detail.token, event: id });
      break;
    case 'deny':
      denied.push({ process: detail.client ?? '', at, event: id });
      break;
    case 'expire':
    case 'release':
      close(granted, at);
      break;
    case 'role':
      if (partOf(process) === 'store' && detail.role === 'free') close(granted, at);
      if (partOf(process) !== 'holder') break;
      close(believed, at, process);
      if (detail.role === 'holder') believed.push({ ...begun, process, token: detail.token ?? 0 });
      break;
    case 'read':
    case 'write': {
      const sentAt = sendingOf(trace, event.cause) ?? at;
      const { client, token, accepted } = detail;
      const write = { at, sentAt, process: client, token, accepted, highest: highest.at(-1)?.token ?? 0, event: id };
      if (name === 'write' || !accepted) writes.push(write);
      if (token > write.highest) highest.push({ from: at, token });
    }
  }
}

/** Ends what goes on, of this process or of any. */
function close<One extends Span>(all: One[], at: TrueTime, process?: ProcessId): void {
  const last = all.findLastIndex((one) => one.until === OPEN && (process === undefined || one.process === process));
  const open = all[last];
  if (open !== undefined) all[last] = { ...open, until: at };
}

/** When the message was sent whose arrival caused a step. */
function sendingOf(trace: Trace, cause: EventId | undefined): TrueTime | undefined {
  return cause !== undefined && trace.kind(cause) === 'receive' ? trace.at(trace.cause(cause)) : undefined;
}

/** Who has the lease now and who believes it, as a sentence. */
export function sayOwnership({ granted, believed }: Ownership, now: TrueTime): string {
  const lasting = (all: readonly Tenure[]) => all.filter(({ until }) => until === now);
  const [owner] = lasting(granted);
  const has = owner === undefined ? 'Nobody has the lease.' : `${owner.process} has the lease, token ${owner.token}.`;
  const stale = lasting(believed).filter(({ token }) => token !== owner?.token);
  return [has, ...stale.map(({ process, token }) => `${process} still believes in token ${token}.`)].join(' ');
}
