/** Columnar storage for the trace: one typed array per field, in chunks that runs with a common past share. */
import { partitionPoint } from '../../base/count-while.ts';

/** A chunk holds 2^10 events: few enough that a fork copies little, and enough to keep the chunk count low. */
export const CHUNK_BITS = 10;
const CHUNK = 1 << CHUNK_BITS;
export const MASK = CHUNK - 1;

export interface Chunk {
  readonly at: Float64Array;
  readonly kind: Uint8Array;
  readonly lane: Int16Array;
  readonly cause: Int32Array;
  readonly lamport: Int32Array;
  /** NaN if the process is down or the event has no process. */
  readonly clock: Float64Array;
  readonly vector: Int32Array;
  /** The link (from × lanes + to) of a message event; otherwise the operation or fault index. */
  readonly subject: Int32Array;
  /** Number of the message on its link. */
  readonly number: Int32Array;
  readonly copy: Uint8Array;
  /** Message type, loss reason, timer or step name, or phase, as an index into `words`. */
  readonly word: Uint16Array;
  readonly words: Words;
  /** Payload, step detail, or other data of the event. */
  readonly extra: unknown[];
}

/** Bytes per event in the columns, excluding the vector clock. */
const EVENT_BYTES = 38;

/**
 * All columns share one buffer, widest first for alignment. During garbage collection, Chromium charges each buffer
 * allocation several milliseconds of marking, so a buffer per column would stall the page.
 */
export function newChunk(lanes: number): Chunk {
  const buffer = new ArrayBuffer(CHUNK * (EVENT_BYTES + 4 * lanes));
  let used = 0;
  const column = <Column extends ArrayBufferView>(
    ArrayType: new (buffer: ArrayBuffer, offset: number, length: number) => Column,
    width = 1,
  ) => {
    const array = new ArrayType(buffer, used, CHUNK * width);
    used += array.byteLength;
    return array;
  };
  return {
    at: column(Float64Array),
    clock: column(Float64Array),
    cause: column(Int32Array),
    lamport: column(Int32Array),
    vector: column(Int32Array, lanes),
    subject: column(Int32Array),
    number: column(Int32Array),
    lane: column(Int16Array),
    word: column(Uint16Array),
    kind: column(Uint8Array),
    copy: column(Uint8Array),
    words: new Words(),
    extra: new Array(CHUNK),
  };
}

export function copyChunk(chunk: Chunk, events: number, lanes: number): Chunk {
  const copy = newChunk(lanes);
  for (const column of ['at', 'kind', 'lane', 'cause', 'lamport', 'clock', 'subject', 'number', 'copy'] as const) {
    copy[column].set(chunk[column].subarray(0, events));
  }
  copy.vector.set(chunk.vector.subarray(0, events * lanes));
  for (let slot = 0; slot < events; slot += 1) {
    copy.word[slot] = copy.words.numberOf(wordIn(chunk, slot));
    copy.extra[slot] = chunk.extra[slot];
  }
  return copy;
}

export function wordIn({ word, words }: Chunk, slot: number): string {
  return words.get(word[slot] as number);
}

/** Interns a chunk's strings. Events store indices, which the garbage collector does not have to trace. */
class Words {
  private readonly all: string[] = [];
  private readonly numbers = new Map<string, number>();

  numberOf(word: string): number {
    const known = this.numbers.get(word);
    if (known !== undefined) return known;
    this.numbers.set(word, this.all.length);
    return this.all.push(word) - 1;
  }

  /** −1 if no event in the chunk has this word. */
  find(word: string): number {
    return this.numbers.get(word) ?? -1;
  }

  get(number: number): string {
    return this.all[number] as string; // every number comes from `numberOf`
  }
}

/** Faster than `TypedArray.set` for short vectors. */
export function copyInto(column: Int32Array, start: number, vector: Int32Array): void {
  for (let lane = 0; lane < vector.length; lane += 1) column[start + lane] = vector[lane] as number;
}

/** The first event of this kind in [first, end), else `end`. */
export function nextOfKind(chunks: readonly Chunk[], kind: number, first: number, end: number): number {
  for (let id = first; id < end; id = (id | MASK) + 1) {
    const slot = (chunks[id >> CHUNK_BITS] as Chunk).kind.indexOf(kind, id & MASK);
    if (slot >= 0) return Math.min((id & ~MASK) + slot, end);
  }
  return end;
}

/** A full chunk never changes, so its kinds are counted once for all the runs that share it. */
const kindCounts = new WeakMap<Chunk, readonly number[]>();

/** The number of events of this kind in [first, end). */
export function countOfKind(chunks: readonly Chunk[], kind: number, first: number, end: number): number {
  let count = 0;
  for (let id = first; id < end; id = (id | MASK) + 1) {
    const chunk = chunks[id >> CHUNK_BITS] as Chunk;
    const kinds = chunk.kind.subarray(id & MASK, end - (id & ~MASK));
    const isFull = kinds.length === CHUNK;
    const counts = (isFull && kindCounts.get(chunk)) || tally(kinds);
    if (isFull) kindCounts.set(chunk, counts);
    count += counts[kind] ?? 0;
  }
  return count;
}

function tally(kinds: Chunk['kind']): readonly number[] {
  const counts: number[] = [];
  for (const kind of kinds) counts[kind] = (counts[kind] ?? 0) + 1;
  return counts;
}

/** The events in [first, end) that have this word. */
export function withWord(chunks: readonly Chunk[], wanted: string, first: number, end: number): number[] {
  const found: number[] = [];
  for (let start = first & ~MASK; start < end; start += CHUNK) {
    const { word, words } = chunks[start >> CHUNK_BITS] as Chunk;
    const number = words.find(wanted);
    if (number < 0) continue;
    const from = Math.max(first - start, 0);
    for (let slot = word.indexOf(number, from); slot >= 0 && start + slot < end; slot = word.indexOf(number, slot + 1))
      found.push(start + slot);
  }
  return found;
}

/** The length of the common prefix of two chunk lists. */
export function countShared(chunks: readonly Chunk[], others: readonly Chunk[]): number {
  return partitionPoint(Math.min(chunks.length, others.length), (index) => chunks[index] === others[index]);
}
