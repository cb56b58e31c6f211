/** Decodes a user's file as text, or reports what kind of file it is instead. */
import { getBOMEncoding, legacyHookDecode, TextEncoder } from '@exodus/bytes/encoding-lite.js';
import { fail, ok, type Result } from '../core/base/result.ts';

/** The number of characters examined to tell text from binary data. */
const SAMPLE = 4096;

/** Magic numbers of formats that users mistake for plain text. */
const SIGNATURES: readonly (readonly [string, string])[] = [
  ['PK\x03\x04', 'a ZIP archive or an Office document'],
  ['\xd0\xcf\x11\xe0', 'an Office document'],
  ['{\\rtf', 'an RTF document'],
  ['%PDF-', 'a PDF document'],
  ['\x1f\x8b', 'a gzip archive'],
  ['\x89PNG', 'a PNG image'],
  ['\xff\xd8\xff', 'a JPEG image'],
  ['SQLite format', 'an SQLite database'],
  ['JEPSEN\0', 'a binary test file of Jepsen'],
];

const TAR_MAGIC_AT = 257;

/** Blocks of zero bytes appear in a log that was truncated while being written, or whose machine lost power. */
const ZERO_BLOCK = /\0{4}\0*/g;

const UTF8_MARK_BYTES = 3;

/**
 * Decodes as the Encoding Standard does: by the byte-order mark, and otherwise as UTF-8. A failure completes a sentence
 * that begins with the file's name: "is a PDF document, not plain text".
 */
export function fileText(bytes: Uint8Array): Result<string, string> {
  const head = String.fromCharCode(...bytes.subarray(0, TAR_MAGIC_AT + 5));
  const format = SIGNATURES.find(([signature]) => head.startsWith(signature));
  if (format !== undefined) return fail(`is ${format[1]}, not plain text`);
  if (head.startsWith('ustar', TAR_MAGIC_AT) && head.includes('\0')) return fail('is a tar archive, not plain text');
  if (head.startsWith('\xff\xfe\0\0') || head.startsWith('\0\0\xfe\xff')) return fail('is UTF-32: save it as UTF-8');
  const decoded = legacyHookDecode(bytes);
  // A block of zeros may have cut a line short, so end that line.
  const whole = decoded.replace(ZERO_BLOCK, (_, at: number) => (at === 0 || decoded[at - 1] === '\n' ? '' : '\n'));
  const text = whole.replaceAll('\0', '');
  const isOnlyZeros = text === '' && decoded !== '';
  if (isOnlyZeros || isBinary(text.slice(0, SAMPLE))) return fail('is binary data, not plain text in UTF-8');
  const zeros = whole.length - text.length;
  return zeros > Math.max(1, whole.length / 4)
    ? fail('is full of zero bytes, as UTF-16 is: save it as UTF-8')
    : ok(text);
}

/** The first line, from 1, whose bytes are not UTF-8. `text` is what `fileText` gave for the whole file. */
export function lineNotInUtf8(bytes: Uint8Array, text: string): number | undefined {
  const mark = getBOMEncoding(bytes);
  if (!text.includes('\ufffd') || mark?.startsWith('utf-16')) return undefined;
  // Re-encode the text and find the first byte that differs. A U+FFFD that was really in the file round-trips
  // unchanged.
  const start = mark === null ? 0 : UTF8_MARK_BYTES;
  const at = new TextEncoder()
    .encode(legacyHookDecode(bytes))
    .findIndex((byte, index) => byte !== bytes[start + index]);
  return at < 0 ? undefined : legacyHookDecode(bytes.subarray(0, start + at)).split(/\r\n?|\n/).length;
}

/**
 * About a tenth of random bytes are control characters. Text has almost none except white space and terminal escapes.
 */
function isBinary(sample: string): boolean {
  const controls = [...sample].filter(
    (character) => character < ' ' && !'\x07\b\t\n\v\f\r\x0e\x0f\x1b'.includes(character),
  );
  return controls.length > Math.max(4, sample.length / 25);
}
