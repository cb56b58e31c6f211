/** The receiving side of an ordered stream: a packet waits for those before it, duplicates are dropped. */
import { type RuleChanges, rulesOver } from '../../toolkit.ts';
import type { Data } from './messages.ts';

export const BYTES = 'RFC 9293 §3.4; RFC 9000 §2.2';

export interface ReceiveBuffer {
  /** The first sequence number that is missing. */
  readonly next: number;
  /** The packets that came too early, by sequence number; null for one that was used all the same. */
  readonly early: Readonly<Record<number, Data | null>>;
}

export const EMPTY_BUFFER: ReceiveBuffer = { next: 0, early: {} };

interface Received {
  readonly buffer: ReceiveBuffer;
  /** In order. */
  readonly delivered: readonly Data[];
  readonly outcome: 'delivered' | 'held' | 'duplicate';
}

const rule = rulesOver((rules: RuleChanges) => rules, {
  packet: ['number', 'the number of the packet in its stream'],
  missing: ['number', 'the first number that the stream lacks'],
});

export const dropsDuplicate = rule('drops-duplicate', {
  says: 'It drops a packet that has arrived before.',
  source: BYTES,
  is: 'true',
});

export const mayUse = rule('may-use', {
  says: 'No earlier packet of its stream is missing.',
  source: BYTES,
  facts: ['packet', 'missing'],
  is: 'packet = missing',
});

export function receive(buffer: ReceiveBuffer, data: Data, rules: RuleChanges): Received {
  const { next, early } = buffer;
  if (data.seq < next || early[data.seq] !== undefined)
    return dropsDuplicate(rules)
      ? { buffer, delivered: [], outcome: 'duplicate' }
      : { buffer, delivered: [data], outcome: 'delivered' };
  // Sentences count packets from 1.
  if (!mayUse(rules, { packet: data.seq + 1, missing: next + 1 }))
    return { buffer: { next, early: { ...early, [data.seq]: data } }, delivered: [], outcome: 'held' };
  const [after, released] = release({ next, early: { ...early, [data.seq]: null } });
  return { buffer: after, delivered: [data, ...released], outcome: 'delivered' };
}

/** Takes out the packets that have nothing missing before them any more. */
function release(buffer: ReceiveBuffer): readonly [ReceiveBuffer, readonly Data[]] {
  const { [buffer.next]: data, ...early } = buffer.early;
  if (data === undefined) return [buffer, []];
  const [rest, others] = release({ next: buffer.next + 1, early });
  return [rest, data === null ? others : [data, ...others]];
}

export function heldIn({ early }: ReceiveBuffer): readonly Data[] {
  return Object.values(early).filter((data) => data !== null);
}
