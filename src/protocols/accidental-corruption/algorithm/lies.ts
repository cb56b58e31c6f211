/** How a faulty server's answers differ from what it meant to say. */
import type { HonestMessage, Json } from '../../../core/sim/define.ts';
import { checksumOf, messageOf } from './messages.ts';

export const behaviours = ['flip-bit', 'nonsense', 'ahead'];

/** Bit 19 of a time in µs is worth half a second. */
const BIT = 2 ** 19;
const AHEAD = 3_000_000;
const NONSENSE = 10 ** 15;

/** Only times are changed. A flipped bit leaves the checksum as it was; a server that is wrong computes a right one. */
export function lie(behaviour: string, honest: HonestMessage): Json {
  const { payload } = honest;
  const message = messageOf(honest);
  if (message?.type !== 'Time') return payload;
  const told = message.payload;
  const saying = (time: number): Json => ({ ...told, time, checksum: checksumOf(told.round, time) });
  switch (behaviour) {
    case 'flip-bit':
      return { ...told, time: told.time + (Math.floor(told.time / BIT) % 2 === 0 ? BIT : -BIT) };
    case 'nonsense':
      return saying(NONSENSE);
    case 'ahead':
      return saying(told.time + AHEAD);
    default:
      return payload;
  }
}
