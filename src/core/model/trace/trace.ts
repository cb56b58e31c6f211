/**
 * The record of a run, stored in columns so that long runs with vector clocks stay small and fast to search. A `Trace`
 * is an immutable handle on an append-only store. Edited runs share the chunks of their common past.
 */

import { assert } from '../../base/assert.ts';
import { partitionPoint } from '../../base/count-while.ts';
import type { Pieces } from '../../base/pieces.ts';
import { IdTable } from '../ids.ts';
import type { ProcessId, TrueTime } from '../scenario.ts';
import {
  CHUNK_BITS,
  type Chunk,
  copyChunk,
  copyInto,
  countOfKind,
  countShared,
  MASK,
  newChunk,
  nextOfKind,
  withWord,
  wordIn,
} from './columns.ts';
import { bodyOf } from './event-body.ts';
import { KIND_NUMBER, KINDS } from './kinds.ts';
import { type Note, Notes } from './notes.ts';
import { GrowingOperations, readAnswer } from './operations.ts';
import { LazyCall, LazyStep } from './seen-event.ts';
import type { EventId, EventKind, Operation, TraceEvent } from './trace-event.ts';

/** The append-only store behind a trace. `done()` returns a handle on its current contents. */
export class TraceWriter {
  readonly chunks: Chunk[] = [];
  length = 0;
  /** For each lane, the events that ticked its logical clock. Entry k (from 0) has own vector counter k + 1. */
  ticks: IdTable[];
  /** The events that a view must always draw; see `Trace.landmarks`. */
  landmarks = new IdTable();
  /** Invocations and responses. */
  calls = new IdTable();
  /** Entry k is the event that started operation k. */
  invocations = new IdTable();
  notes = new Notes();
  /** The longest message delay so far, including pending retransmissions, µs. */
  longestFlight = 0;
  /** Whether the run uses the reliable transport. */
  streams = false;
  /** Caches `done()`, which monitors call several times per event. */
  private latest: Trace | undefined;
  readonly operations = new GrowingOperations();
  readonly lanes: readonly ProcessId[];
  readonly serverCount: number;
  readonly timeless: boolean;

  constructor(lanes: readonly ProcessId[], serverCount: number, timeless = false) {
    this.lanes = lanes;
    this.serverCount = serverCount;
    this.timeless = timeless;
    this.ticks = lanes.map(() => new IdTable());
  }

  /** Takes one parameter per column, to avoid allocating an object per event. */
  append(
    at: TrueTime,
    kind: EventKind,
    lane: number,
    cause: EventId,
    lamport: number,
    clock: number,
    subject: number,
    number: number,
    copy: number,
    word: string,
    extra: unknown,
    vector: Int32Array | undefined,
  ): EventId {
    const id = this.length++;
    const slot = id & MASK;
    if (slot === 0) this.chunks.push(newChunk(this.lanes.length));
    const chunk = this.chunks[id >> CHUNK_BITS] as Chunk;
    chunk.at[slot] = at;
    chunk.kind[slot] = KIND_NUMBER[kind];
    chunk.lane[slot] = lane;
    chunk.cause[slot] = cause;
    chunk.lamport[slot] = lamport;
    chunk.clock[slot] = clock;
    chunk.subject[slot] = subject;
    chunk.number[slot] = number;
    chunk.copy[slot] = copy;
    chunk.word[slot] = chunk.words.numberOf(word);
    chunk.extra[slot] = extra;
    if (vector !== undefined) copyInto(chunk.vector, slot * this.lanes.length, vector);
    this.index(id, kind, lane, word);
    return id;
  }

  private index(id: EventId, kind: EventKind, lane: number, word: string): void {
    switch (kind) {
      case 'send':
      case 'receive':
      case 'timer':
        (this.ticks[lane] as IdTable).push(id);
        return;
      case 'step':
        (this.ticks[lane] as IdTable).push(id);
        if (word === 'role') this.landmarks.push(id);
        return;
      case 'astray':
      case 'queued':
        return;
      case 'invoke':
        this.invocations.push(id);
        this.calls.push(id);
        break;
      case 'respond':
        this.calls.push(id);
        break;
      default:
    }
    this.landmarks.push(id);
  }

  /** A handle on the current contents. Later appends do not affect it. */
  done(): Trace {
    if (this.latest?.length !== this.length) this.latest = Trace.of(this);
    return this.latest;
  }

  /** The key that monitors subscribe to: the name of a step, or the kind of any other event. */
  topic(id: EventId): string {
    const chunk = this.chunks[id >> CHUNK_BITS] as Chunk;
    const name = KINDS[chunk.kind[id & MASK] as number] as EventKind;
    return name === 'step' ? wordIn(chunk, id & MASK) : name;
  }

  /** Sets `vector` to the element-wise maximum of itself and the vector clock of event `id`. */
  mergeVector(id: EventId, vector: Int32Array): void {
    const start = (id & MASK) * this.lanes.length;
    const written = (this.chunks[id >> CHUNK_BITS] as Chunk).vector;
    for (let lane = 0; lane < vector.length; lane += 1) {
      const counter = written[start + lane] as number;
      if (counter > (vector[lane] as number)) vector[lane] = counter;
    }
  }

  lamport(id: EventId): number {
    return (this.chunks[id >> CHUNK_BITS] as Chunk).lamport[id & MASK] as number;
  }

  noteFlight(micros: number): void {
    if (micros > this.longestFlight) this.longestFlight = micros;
  }

  noteStreams(): void {
    this.streams = true;
  }

  fork(length: number): TraceWriter {
    const fork = new TraceWriter(this.lanes, this.serverCount, this.timeless);
    const fullChunks = length >> CHUNK_BITS;
    for (let index = 0; index < fullChunks; index += 1) fork.chunks.push(this.chunks[index] as Chunk);
    if ((length & MASK) !== 0)
      fork.chunks.push(copyChunk(this.chunks[fullChunks] as Chunk, length & MASK, this.lanes.length));
    fork.length = length;
    fork.ticks = this.ticks.map((ids) => ids.below(length));
    fork.landmarks = this.landmarks.below(length);
    fork.calls = this.calls.below(length);
    fork.invocations = this.invocations.below(length);
    fork.notes = this.notes.copy(length);
    fork.longestFlight = this.longestFlight;
    fork.streams = this.streams;
    return fork;
  }
}

export class Trace {
  readonly length: number;
  /** Ids by lane: the protocol's processes, then the clients. */
  readonly lanes: readonly ProcessId[];
  /** Lanes from this one on are clients. */
  readonly serverCount: number;
  /** The trace has no times: `at` counts causal steps of `CAUSAL_STEP` each. */
  readonly timeless: boolean;
  private readonly store: TraceWriter;
  private cachedOperations: readonly Operation[] | undefined;

  private constructor(store: TraceWriter, length: number) {
    this.store = store;
    this.length = length;
    this.lanes = store.lanes;
    this.serverCount = store.serverCount;
    this.timeless = store.timeless;
  }

  static empty(processes: readonly ProcessId[], clients: readonly ProcessId[], timeless = false): Trace {
    return new Trace(new TraceWriter([...processes, ...clients], processes.length, timeless), 0);
  }

  /** A writer that appends after this trace. It forks the store if another writer has already appended to it. */
  extend(): TraceWriter {
    return this.store.length === this.length ? this.store : this.store.fork(this.length);
  }

  /** The first `length` events. */
  prefix(length: number): Trace {
    assert(length <= this.length, 'a prefix is no longer than the trace');
    return new Trace(this.store, length);
  }

  /** Whether this trace extends `before` in the same storage. */
  continues(before: Trace): boolean {
    return this.length >= before.length && this.sharedWith(before) === before.length;
  }

  /** How many leading events the two traces share in memory. */
  sharedWith(other: Trace): number {
    if (other.store === this.store) return Math.min(this.length, other.length);
    const shared = countShared(this.store.chunks, other.store.chunks);
    return Math.min(shared << CHUNK_BITS, this.length, other.length);
  }

  /** @internal For `TraceWriter`. */
  static of(store: TraceWriter): Trace {
    return new Trace(store, store.length);
  }

  at(id: EventId): TrueTime {
    return this.chunk(id).at[id & MASK] as number;
  }
  kind(id: EventId): EventKind {
    return KINDS[this.chunk(id).kind[id & MASK] as number] as EventKind;
  }
  /** Lane of the event's process; −1 if it has none. */
  lane(id: EventId): number {
    return this.chunk(id).lane[id & MASK] as number;
  }
  /** −1 if the event has no cause. */
  cause(id: EventId): EventId {
    return this.chunk(id).cause[id & MASK] as number;
  }
  lamport(id: EventId): number {
    return this.chunk(id).lamport[id & MASK] as number;
  }
  /** Local clock, µs; NaN where the process was down. */
  clock(id: EventId): number {
    return this.chunk(id).clock[id & MASK] as number;
  }
  /** Entry for `lane` of the event's vector clock. */
  vector(id: EventId, lane: number): number {
    return this.chunk(id).vector[(id & MASK) * this.lanes.length + lane] as number;
  }
  /** The vector clock by lane. It is a view on the column, so do not modify it. */
  vectorOf(id: EventId): Int32Array {
    const start = (id & MASK) * this.lanes.length;
    return this.chunk(id).vector.subarray(start, start + this.lanes.length);
  }
  /** For a message event, the sender's lane. `to` and `number` give the receiver's lane and the number on the link. */
  from(id: EventId): number {
    return Math.floor((this.chunk(id).subject[id & MASK] as number) / this.lanes.length);
  }
  to(id: EventId): number {
    return (this.chunk(id).subject[id & MASK] as number) % this.lanes.length;
  }
  number(id: EventId): number {
    return this.chunk(id).number[id & MASK] as number;
  }
  /** Operation index of `invoke` and `respond`, fault index of `fault` and `moot`. */
  subject(id: EventId): number {
    return this.chunk(id).subject[id & MASK] as number;
  }
  copy(id: EventId): number {
    return this.chunk(id).copy[id & MASK] as number;
  }
  /** Message type of `send` and `receive`; reason of `lost` and `clock`; name of `timer` and `step`; phase of `fault` and `moot`. */
  word(id: EventId): string {
    return wordIn(this.chunk(id), id & MASK);
  }
  /** Payload of `send` and `receive`, detail of `step`, length of `queued`. */
  extra(id: EventId): unknown {
    return this.chunk(id).extra[id & MASK];
  }
  /** `S1-S2.17` for a message event. */
  address(id: EventId): string {
    return `${this.lanes[this.from(id)]}-${this.lanes[this.to(id)]}.${this.number(id)}`;
  }

  /** The number of events up to and including time `at`. */
  countAt(at: TrueTime): number {
    return partitionPoint(this.length, (id) => this.at(id) <= at);
  }

  /** The first event of this kind in [first, end), or `end`. Much faster than calling `kind` on each event. */
  next(kind: EventKind, first: EventId, end: EventId = this.length): EventId {
    return nextOfKind(this.store.chunks, KIND_NUMBER[kind], first, end);
  }

  /** The number of events of this kind in [first, end). */
  count(kind: EventKind, first: EventId, end: EventId): number {
    return countOfKind(this.store.chunks, KIND_NUMBER[kind], first, end);
  }

  /** The steps with this name in [first, end). As fast as `next`. */
  steps(name: string, first: EventId = 0, end: EventId = this.length): EventId[] {
    return withWord(this.store.chunks, name, first, end).filter((id) => this.kind(id) === 'step');
  }

  /** Number of events on `lane` that ticked its logical clock. */
  tickCount(lane: number): number {
    return (this.store.ticks[lane] as IdTable).countBelow(this.length);
  }
  /** The event on `lane` with own vector counter `counter` (from 1). */
  tick(lane: number, counter: number): EventId {
    return (this.store.ticks[lane] as IdTable).get(counter - 1);
  }

  /** Ids of crashes, restarts, pauses, resumes, clock changes, faults, losses, calls and `step role`, in [first, end). */
  landmarks(first: EventId = 0, end: EventId = this.length): EventId[] {
    return this.store.landmarks.between(first, Math.min(end, this.length));
  }

  /** The longest message delay, µs. It bounds how far before a time window an arrow that crosses it can start. */
  get longestFlight(): number {
    return this.store.longestFlight;
  }

  /** Whether the run uses the reliable transport (docs/dev/adr/transport.md), which delivers each message at most once. */
  get streams(): boolean {
    return this.store.streams;
  }

  /** Clients' operations in order of invocation. */
  get operations(): readonly Operation[] {
    this.cachedOperations ??= this.store.operations.of(this);
    return this.cachedOperations;
  }

  /** Incremental form of `operations`, for the first access in a long run. */
  *readOperations(): Pieces<readonly Operation[]> {
    yield* this.store.operations.catchUp(this);
    return this.operations;
  }

  /** The input of operation `index`, which must have been invoked. */
  asked(index: number): Pick<Operation, 'client' | 'op' | 'key' | 'value' | 'expected' | 'via'> {
    const id = this.store.invocations.get(index);
    const asked = this.extra(id) as Pick<Operation, 'op' | 'key' | 'value' | 'expected'>;
    return { client: this.lanes[this.lane(id)] as string, ...asked };
  }

  /** The response to operation `index`, which must have been invoked; undefined if it has none yet. */
  answered(index: number): Pick<Operation, 'result' | 'status'> | undefined {
    return readAnswer(this, index, this.store.invocations.get(index));
  }

  /** Events of `invoke` and `respond`, in [first, end). */
  calls(first: EventId = 0, end: EventId = this.length): EventId[] {
    return this.store.calls.between(first, Math.min(end, this.length));
  }

  /** Console output of user code, in order. */
  get notes(): readonly Note[] {
    return this.store.notes.below(this.length);
  }

  event(id: EventId): TraceEvent {
    assert(id >= 0 && id < this.length, `event ${id} of ${this.length}`);
    const [lane, cause, clock] = [this.lane(id), this.cause(id), this.clock(id)];
    const stamps =
      lane < 0
        ? {}
        : Number.isNaN(clock)
          ? { process: this.lanes[lane] as string }
          : { process: this.lanes[lane] as string, clock, lamport: this.lamport(id), vector: this.vectorRecord(id) };
    // Twice as fast as spreads.
    return Object.assign({ id, at: this.at(id) }, bodyOf(this, id), cause < 0 ? {} : { cause }, stamps);
  }

  /** Like `event`, but with lazy logical clocks for steps and calls, the events that monitors see most. */
  seen(id: EventId): TraceEvent {
    const kind = this.kind(id);
    if (Number.isNaN(this.clock(id))) return this.event(id);
    if (kind === 'step') return new LazyStep(this, id);
    return kind === 'invoke' || kind === 'respond' ? new LazyCall(this, id, kind) : this.event(id);
  }

  /** The vector clock by process, without zero entries. */
  vectorRecord(id: EventId): Record<ProcessId, number> {
    const record: Record<ProcessId, number> = {};
    this.lanes.forEach((process, lane) => {
      const counter = this.vector(id, lane);
      if (counter > 0) record[process] = counter;
    });
    return record;
  }

  private chunk(id: EventId): Chunk {
    return this.store.chunks[id >> CHUNK_BITS] as Chunk;
  }
}
