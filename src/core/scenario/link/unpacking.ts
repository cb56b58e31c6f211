/** Reads what `packCode` has written. */
import { Inflate, strFromU8 } from 'fflate';
import { fail, ok, type Result } from '../../base/result.ts';
import { MAX_CODE_BYTES } from '../limits.ts';

/** Deflate expands at most about a thousandfold, so one piece gives at most a megabyte between two checks of the limit. */
const PIECE_BYTES = 1024;

/** `too long`: it holds more than `maxBytes`. Characters of the alphabet after the end of the stream are ignored. */
export function unpackCode(packed: string, maxBytes = MAX_CODE_BYTES): Result<string, 'damaged' | 'too long'> {
  // Deflate adds a few bytes at most: what comes later is not part of a text within the limit.
  const digits = packed.slice(0, 2 * maxBytes);
  if (!/^[\w-]{2,}$/.test(digits)) return fail('damaged');
  // One character after the last group of four holds no whole byte.
  const bytes = Uint8Array.fromBase64(digits.length % 4 === 1 ? digits.slice(0, -1) : digits, {
    alphabet: 'base64url',
  });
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
