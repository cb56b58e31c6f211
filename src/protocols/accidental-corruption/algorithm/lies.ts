/** How a faulty server's answers differ from what it meant to say. */
import type { HonestMessage, Json } from '../../toolkit.ts';
import { flipBit } from './hamming.ts';
import { checksumOf, messageOf, type Time } from './messages.ts';

/** The bits that each behaviour flips. Bit 19 of a time in µs is worth half a second. */
export const FLIPS: ReadonlyMap<string, readonly number[]> = new Map([
  ['flip-bit', [19]],
  ['flip-two-bits', [19, 17]],
  ['flip-three-bits', [19, 17, 16]],
]);
/** The block of the Hamming code that has all those bits. */
export const DAMAGED_BLOCK = 4;

export const accidents = {
  'flip-bit': 'one bit flips',
  'flip-two-bits': 'two bits flip',
  'flip-three-bits': 'three bits flip',
};

export const behaviours = [...FLIPS.keys(), 'nonsense', 'ahead'];

const AHEAD = 3_000_000;
const NONSENSE = 10 ** 15;

/** Only times are changed. A flipped bit leaves the checksum as it was; a server that is wrong computes a right one. */
export function lie(behaviour: string, honest: HonestMessage): Json {
  const message = messageOf(honest);
  if (message?.type !== 'Time') return honest.payload;
  const told = message.payload;
  const saying = (time: number): Json => ({ ...told, time, checksum: checksumOf({ ...told, time }) });
  if (behaviour === 'nonsense') return saying(NONSENSE);
  if (behaviour === 'ahead') return saying(told.time + AHEAD);
  return { ...told, time: (FLIPS.get(behaviour) ?? []).reduce(flipBit, told.time) };
}

/** How many bits have flipped, and the time before that. The lab can tell, as it knows which bits its faults flip. */
export function damageOf(answer: Time): { readonly flips: number; readonly sent: number } {
  for (const bits of FLIPS.values()) {
    const sent = bits.reduce(flipBit, answer.time);
    if (checksumOf({ ...answer, time: sent }) === answer.checksum) return { flips: bits.length, sent };
  }
  return { flips: 0, sent: answer.time };
}
