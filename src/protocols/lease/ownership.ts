/** Grants, beliefs and writes read off a trace, for the drawing. */
import type { ProcessId, TrueTime } from '../../sim/scenario.ts';
import type { Trace } from '../../sim/trace.ts';
import type { EventId, TraceEvent } from '../../sim/trace-event.ts';
import { partOf } from './cast.ts';
import { stepOf, stepsIn } from './messages.ts';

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

/** What the first `count` events tell; what is not over goes on until `now`. */
export function ownershipOf(trace: Trace, count: number, now: TrueTime): Ownership {
  const granted: Tenure[] = [];
  const believed: Tenure[] = [];
  const renewals: Renewal[] = [];
  const stopped: Ownership['stopped'][number][] = [];
  const writes: WriteAttempt[] = [];
  const highest: Ownership['highest'][number][] = [];
  let expiresAt = 0;

  const handleStep = (event: TraceEvent): void => {
    const step = stepOf(event);
    if (step === undefined) return;
    const { id, at, process, name, detail } = step;
    const begun = { event: id, from: at, until: OPEN };
    switch (name) {
      case 'grant':
        close(granted, at);
        granted.push({ ...begun, process: detail.client ?? '', token: detail.token });
        expiresAt = at + detail.ttl;
        break;
      case 'renew':
        expiresAt = at + detail.ttl;
        renewals.push({ at, until: expiresAt, token: detail.token, event: id });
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
  };

  for (let id = 0; id < count; id += 1) {
    const kind = trace.kind(id);
    if (!['step', 'pause', 'resume', 'crash', 'restart'].includes(kind)) continue;
    const event = trace.event(id);
    const { at, process = '' } = event;
    if (event.kind === 'step') handleStep(event);
    else close(stopped, at, process);
    if (kind === 'crash') close(believed, at, process);
    if (kind === 'pause' || kind === 'crash')
      stopped.push({ process, from: at, until: OPEN, how: kind === 'pause' ? 'paused' : 'down' });
  }
  const untilNow = <One extends Span>(one: One): One => ({ ...one, until: Math.min(one.until, now) });
  return {
    granted: granted.map(untilNow),
    believed: believed.map(untilNow),
    renewals,
    denied: denialsOf(trace, count),
    stopped: stopped.map(untilNow),
    writes,
    highest,
    expiresAt,
  };
}

function denialsOf(trace: Trace, count: number): Ownership['denied'] {
  return stepsIn('deny', trace, { events: count }).map(({ id, at, detail }) => ({
    process: detail.client ?? '',
    at,
    event: id,
  }));
}

/** Ends what goes on, of this process or of any. */
function close<One extends Span>(all: One[], at: TrueTime, process?: ProcessId): void {
  const last = all.findLastIndex((one) => one.until === OPEN && (process === undefined || one.process === process));
  const open = all[last];
  if (open !== undefined) all[last] = { ...open, until: at };
}

/** When the message was sent whose arrival caused a step. */
function sendingOf(trace: Trace, cause: EventId | undefined): TrueTime | undefined {
  const received = cause === undefined ? undefined : trace.event(cause);
  return received?.kind === 'receive' && received.cause !== undefined ? trace.at(received.cause) : undefined;
}

/** Who has the lease now and who believes it, as a sentence. */
export function sayOwnership({ granted, believed }: Ownership, now: TrueTime): string {
  const lasting = (all: readonly Tenure[]) => all.filter(({ until }) => until === now);
  const [owner] = lasting(granted);
  const has = owner === undefined ? 'Nobody has the lease.' : `${owner.process} has the lease, token ${owner.token}.`;
  const stale = lasting(believed).filter(({ token }) => token !== owner?.token);
  return [has, ...stale.map(({ process, token }) => `${process} still believes in token ${token}.`)].join(' ');
}
