/** A replica's log. Offsets count from 0, and an end offset is the first offset after what it describes. */
import { countWhile, type PersistentVector, type ProcessId } from '../../toolkit.ts';

/** `epoch` is that of the leader that appended it. Producer and sequence number identify it. */
export type LogRecord = {
  readonly epoch: number;
  readonly key: string;
  readonly value: string;
  readonly producer: ProcessId;
  readonly sequence: number;
};
export type Log = PersistentVector<LogRecord>;
export type EpochEnd = { readonly epoch: number; readonly endOffset: number };

/** The most records in one answer to a fetch. */
export const BATCH = 20;

/** The highest epoch in the log that is not above `epoch`, and where it ends. If there is none, `epoch` ends at 0. */
export function endOfEpoch(log: Log, epoch: number): EpochEnd {
  const endOffset = countWhile(log, (record) => record.epoch <= epoch);
  return { epoch: log.get(endOffset - 1)?.epoch ?? epoch, endOffset };
}

/** The offset of the producer's latest record, or -1. */
export function latestOffsetOf(log: Log, producer: ProcessId): number {
  let offset = log.length - 1;
  while (offset >= 0 && log.get(offset)?.producer !== producer) offset -= 1;
  return offset;
}

export function isSameRecord(one: LogRecord | undefined, other: LogRecord | undefined): boolean {
  return one?.producer === other?.producer && one?.sequence === other?.sequence;
}

/** Whether the record at `offset` also stands earlier in the log. */
export function isDuplicate(log: Log, offset: number): boolean {
  const record = log.get(offset);
  let earlier = offset - 1;
  while (earlier >= 0 && !isSameRecord(log.get(earlier), record)) earlier -= 1;
  return earlier >= 0;
}

export function valuesOf(records: readonly LogRecord[]): readonly string[] {
  return records.map(({ value }) => value);
}

/** `a`, `a b`, `a … f`. */
export function valuesText(values: readonly string[]): string {
  return values.length > 3 ? `${values[0]} … ${values.at(-1)}` : values.join(' ');
}
