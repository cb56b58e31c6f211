/** One replica's content: a row of slots, each with a record or a hole. */
import type { PersistentVector, ProcessId } from '../../toolkit.ts';

/** `client` and `request` are the unique id by which a reader recognizes a duplicate (§2.7.2). */
export type FileRecord = { readonly client: ProcessId; readonly request: number; readonly text: string };
export type Placed = { readonly record: FileRecord; readonly offset: number };
export type Slot = FileRecord | null;
export type Chunk = PersistentVector<FileRecord>;

/** The version of a chunkserver that has lost its disk. It is below every real one. */
export const NO_REPLICA = -1;
/** Reads, sentences and pictures take so many slots, so that their cost does not grow with the run. */
export const TAIL = 32;

export function idOf({ client, request }: FileRecord): string {
  return `${client}/${request}`;
}

export function isSame(one: Slot | undefined, other: FileRecord): boolean {
  return one?.client === other.client && one.request === other.request;
}

export function isSamePlace(one: Placed, other: Placed): boolean {
  return one.offset === other.offset && isSame(one.record, other.record);
}

export function holds(chunk: Chunk, { record, offset }: Placed): boolean {
  return isSame(chunk.get(offset), record);
}

export function slotsOf(chunk: Chunk, first = chunk.length - TAIL): readonly Slot[] {
  return chunk.slice(first).map((record) => record ?? null);
}

/** A reader skips holes, and keeps only the first copy of each record (§2.7.2). */
export function sift(slots: readonly Slot[]) {
  const written = slots.filter((slot) => slot !== null);
  const records = [...new Map(written.map((record) => [idOf(record), record])).values()];
  return { records, holes: slots.length - written.length, duplicates: written.length - records.length };
}

/** The quotes keep a record such as S1 from being shown as a process's name. */
export function quoted({ text }: FileRecord): string {
  return /[A-Z]\w*\d/.test(text) ? `"${text}"` : `“${text}”`;
}
