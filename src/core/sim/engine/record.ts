/** Appends events to the trace with their clocks. During a replay, only the event count advances. */

import type { TrueTime } from '../../model/scenario.ts';
import type { TraceWriter } from '../../model/trace/trace.ts';
import type { EventId, EventKind } from '../../model/trace/trace-event.ts';
import type { ProcessStatus } from '../world.ts';
import { type Clock, reading } from './clock.ts';

/** The part of the simulation state needed to record an event. */
export interface Journal {
  readonly now: TrueTime;
  /** Number of events so far, which is also the next id. */
  events: number;
  /** The logical clocks of the processes, by lane. */
  readonly lamports: Int32Array;
  readonly vectors: readonly Int32Array[];
  /** undefined during a replay. */
  readonly writer: TraceWriter | undefined;
}

/** The process that an event belongs to. */
export interface Author {
  readonly lane: number;
  readonly status: ProcessStatus;
  readonly clock: Clock;
}

interface Details {
  readonly subject?: number;
  readonly number?: number;
  readonly copy?: number;
  readonly word?: string;
  readonly extra?: unknown;
}

/** Increments the lane's Lamport clock and its own vector entry. */
export function tickOn(journal: Journal, lane: number): void {
  if (journal.writer === undefined) return;
  journal.lamports[lane] = (journal.lamports[lane] as number) + 1; // lanes are in range
  const vector = journal.vectors[lane] as Int32Array;
  vector[lane] = (vector[lane] as number) + 1;
}

/** Merges the sender's logical clocks into the receiver's. Call it before recording a receive event. */
export function mergeFrom(journal: Journal, lane: number, send: EventId): void {
  if (journal.writer === undefined) return;
  journal.writer.mergeVector(send, journal.vectors[lane] as Int32Array);
  journal.lamports[lane] = Math.max(journal.lamports[lane] as number, journal.writer.lamport(send));
}

/** Records an event of a process. Takes one parameter per column, to avoid allocating on the hot path. */
export function recordOn(
  journal: Journal,
  kind: EventKind,
  author: Author,
  cause: EventId,
  word = '',
  extra?: unknown,
  subject = 0,
  number = 0,
  copy = 0,
): EventId {
  const id = journal.events++;
  if (journal.writer === undefined) return id;
  // A crashed process has no clocks.
  const down = author.status === 'crashed';
  journal.writer.append(
    journal.now,
    kind,
    author.lane,
    cause,
    down ? 0 : (journal.lamports[author.lane] as number),
    down ? Number.NaN : reading(author.clock, journal.now),
    subject,
    number,
    copy,
    word,
    extra,
    down ? undefined : journal.vectors[author.lane],
  );
  return id;
}

/** Records an event that belongs to no process, such as a fault or a loss. */
export function recordWorld(journal: Journal, kind: EventKind, cause: EventId, details: Details): EventId {
  const id = journal.events++;
  journal.writer?.append(
    journal.now,
    kind,
    -1,
    cause,
    0,
    Number.NaN,
    details.subject ?? 0,
    details.number ?? 0,
    details.copy ?? 0,
    details.word ?? '',
    details.extra,
    undefined,
  );
  return id;
}
