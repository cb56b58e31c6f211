/** Decodes a user's file, whichever encoding their editor or shell used. */
import { fail, ok, type Result } from './result.ts';

/** Every engine provides it, but the ECMAScript type library does not declare it. */
declare const TextDecoder: new (
  encoding: string,
  options?: { fatal: boolean },
) => { decode(bytes: Uint8Array): string };

/** The number of bytes examined to tell UTF-16, other text and binary data apart. */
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
  ['JEPSEN\0', 'a binary test file of Jepsen'],
];

/** Bytes 0x80 to 0x9f, where Windows-1252 differs from Latin-1. Some versions of Node confuse the two. */
const WINDOWS_1252 = '€\x81‚ƒ„…†‡ˆ‰Š‹Œ\x8dŽ\x8f\x90‘’“”•–—˜™š›œ\x9džŸ';

/**
 * Reads UTF-8 and UTF-16 (with or without a byte-order mark, which is dropped), and otherwise Windows-1252.
 * A failure completes a sentence that begins with the file's name: "is a PDF document, not plain text".
 */
export function decodeText(bytes: Uint8Array): Result<string, string> {
  const head = String.fromCharCode(...bytes.subarray(0, 8));
  const format = SIGNATURES.find(([signature]) => head.startsWith(signature));
  if (format !== undefined) return fail(`is ${format[1]}, not plain text`);
  if (head.startsWith('\xff\xfe\0\0') || head.startsWith('\0\0\xfe\xff')) return fail('is UTF-32: save it as UTF-8');
  const utf16 = utf16Encoding(head, bytes.subarray(0, SAMPLE));
  const text = utf16 === undefined ? decodeEightBit(head, bytes) : new TextDecoder(utf16).decode(bytes);
  return isBinary(text.slice(0, SAMPLE)) ? fail('is binary data, not plain text') : ok(text);
}

/** Without a byte-order mark, detects UTF-16 by its ASCII characters: every other byte is zero. */
function utf16Encoding(head: string, sample: Uint8Array): string | undefined {
  if (head.startsWith('\xff\xfe')) return 'utf-16le';
  if (head.startsWith('\xfe\xff')) return 'utf-16be';
  const zerosAt = (parity: number): number => sample.filter((byte, at) => byte === 0 && at % 2 === parity).length;
  const [even, odd] = [zerosAt(0), zerosAt(1)];
  if (Math.max(even, odd) <= sample.length / 16) return undefined;
  if (odd > 4 * even) return 'utf-16le';
  return even > 4 * odd ? 'utf-16be' : undefined;
}

/** UTF-8 with a few damaged characters, such as a log cut in the middle of one, stays UTF-8. */
function decodeEightBit(head: string, bytes: Uint8Array): string {
  const text = new TextDecoder('utf-8').decode(bytes);
  if (head.startsWith('\xef\xbb\xbf') || !text.includes('\ufffd') || isUtf8(bytes)) return text;
  let damagedOverIntact = 0;
  for (let at = 0; at < text.length; at += 1) {
    const code = text.charCodeAt(at);
    if (code > 0x7f) damagedOverIntact += code === 0xfffd ? 1 : -1;
  }
  return damagedOverIntact > 0 ? decodeWindows1252(bytes) : text;
}

function isUtf8(bytes: Uint8Array): boolean {
  try {
    new TextDecoder('utf-8', { fatal: true }).decode(bytes);
    return true;
  } catch {
    return false;
  }
}

function decodeWindows1252(bytes: Uint8Array): string {
  return new TextDecoder('windows-1252')
    .decode(bytes)
    .replace(/[\x80-\x9f]/g, (character) => WINDOWS_1252.charAt(character.charCodeAt(0) - 0x80));
}

/**
 * About a tenth of random bytes are control characters. Text has almost none except white space and terminal escapes.
 */
function isBinary(sample: string): boolean {
  const controls = [...sample].filter((character) => character < ' ' && !'\t\n\v\f\r\x1b'.includes(character));
  return controls.length > Math.max(4, sample.length / 25);
}
