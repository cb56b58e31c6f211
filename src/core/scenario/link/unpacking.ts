/** Reads what `packCode` has written. */
import { Inflate, strFromU8 } from 'fflate';
import { fail, ok, type Result } from '../../base/result.ts';
import { MAX_CODE_BYTES } from '../limits.ts';
import { ALPHABET } from './packing.ts';

/** Deflate expands at most about a thousandfold, so one piece gives at most a megabyte between two checks of the limit. */
const PIECE_BYTES = 1024;

/** `too long`: it holds more than `maxBytes`. Characters of the alphabet after the end of the stream are ignored. */
export function unpackCode(packed: string, maxBytes = MAX_CODE_BYTES): Result<string, 'damaged' | 'too long'> {
  // Deflate adds a few bytes at most: what comes later is not part of a text within the limit.
  const digits = Array.from(packed.slice(0, 2 * maxBytes), (character) => ALPHABET.indexOf(character));
  if (digits.length < 2 || digits.includes(-1)) return fail('damaged');
  const bytes = new Uint8Array(Math.floor((digits.length * 3) / 4));
  for (let index = 0; index < bytes.length; index += 1) {
    const first = Math.floor((index * 4) / 3);
    const pair = ((digits[first] ?? 0) << 6) | (digits[first + 1] ?? 0);
    bytes[index] = pair >> (4 - 2 * (index % 3));
  }
  const text = new Uint8Array(maxBytes);
  let length = 0;
  const inflater = new Inflate((piece) => {
    if (length + piece.length <= maxBytes) text.set(piece, length);
    length += piece.length;
  });
  try {
    for (let from = 0; from < bytes.length && length <= maxBytes; from += PIECE_BYTES)
      inflater.push(bytes.subarray(from, from + PIECE_BYTES), from + PIECE_BYTES >= bytes.length);
  } catch {
    return fail('damaged');
  }
  return length > maxBytes ? fail('too long') : ok(strFromU8(text.subarray(0, length)));
}
