/** The receiving side of an ordered stream: a packet waits for those before it, duplicates are dropped. */
import type { Data } from './messages.ts';

export interface ReceiveBuffer {
  /** The sequence number that is delivered next. */
  readonly next: number;
  /** What came too early, by sequence number. */
  readonly held: Readonly<Record<number, Data>>;
}

export const EMPTY_BUFFER: ReceiveBuffer = { next: 0, held: {} };

/** Rules that can be left out. */
export interface Rules {
  readonly anyOrder: boolean;
  readonly keepsDuplicates: boolean;
}

export interface Received {
  readonly buffer: ReceiveBuffer;
  /** In order. */
  readonly delivered: readonly Data[];
  readonly outcome: 'delivered' | 'held' | 'duplicate';
}

export function receive(buffer: ReceiveBuffer, data: Data, { anyOrder, keepsDuplicates }: Rules): Received {
  if (data.seq < buffer.next || buffer.held[data.seq] !== undefined)
    return keepsDuplicates
      ? { buffer, delivered: [data], outcome: 'delivered' }
      : { buffer, delivered: [], outcome: 'duplicate' };
  const [after, released] = release({ ...buffer, held: { ...buffer.held, [data.seq]: data } });
  if (anyOrder) return { buffer: after, delivered: [data], outcome: 'delivered' };
  return { buffer: after, delivered: released, outcome: released.length > 0 ? 'delivered' : 'held' };
}

/** Whatever has nothing missing before it any more. */
function release(buffer: ReceiveBuffer): readonly [ReceiveBuffer, readonly Data[]] {
  const data = buffer.held[buffer.next];
  if (data === undefined) return [buffer, []];
  const { [buffer.next]: _, ...held } = buffer.held;
  const [rest, others] = release({ next: buffer.next + 1, held });
  return [rest, [data, ...others]];
}
