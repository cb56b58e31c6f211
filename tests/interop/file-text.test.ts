import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { fileText, lineNotInUtf8 } from '../../src/interop/file-text.ts';

const TEXT = 'raft seed=1\r\ntitle "Señal – 领导者 🙂"\n';
const utf16 = (text: string) => Buffer.from(text, 'utf16le');
/** Each character is one byte. */
const raw = (text: string) => Buffer.from(text, 'latin1');

function read(...parts: readonly (string | Buffer)[]) {
  const bytes = Buffer.concat(parts.map((part) => Buffer.from(part)));
  const text = fileText(bytes).value;
  return [text, lineNotInUtf8(bytes, text)];
}

describe('the bytes of a file', () => {
  it.each([
    ['UTF-8', Buffer.from(TEXT)],
    ['UTF-8 with a mark', Buffer.from(`\ufeff${TEXT}`)],
    ['UTF-16 LE with a mark', utf16(`\ufeff${TEXT}`)],
    ['UTF-16 BE with a mark', utf16(`\ufeff${TEXT}`).swap16()],
  ])('give the same text in %s', (_, bytes) => {
    expect(read(bytes)).toEqual([TEXT, undefined]);
  });

  it.each([
    ['a row in Windows-1252', [TEXT, raw('Zo\xeb,1\nJos\xe9')], `${TEXT}Zo\ufffd,1\nJos\ufffd`, 3],
    ['GBK', [raw('a\n\xc0\xee,b')], 'a\n\ufffd\ufffd,b', 2],
    ['an old Mac’s letters and line ends', [raw('a\rb\rJos\x8e\r')], 'a\rb\rJos\ufffd\r', 3],
    ['a beginning inside a character', [raw('\xa2\x86\n'), TEXT], `\ufffd\ufffd\n${TEXT}`, 1],
    ['a mark, and an end inside a character', [`\ufeff${TEXT}`, raw('\xef\xbf')], `${TEXT}\ufffd`, 3],
    ['a replacement character before the damage', ['\ufffd\n\n', raw('\xff')], '\ufffd\n\n\ufffd', 3],
    ['damage far into the file', [TEXT.repeat(5000), raw('\xe9\n')], `${TEXT.repeat(5000)}\ufffd\n`, 10_001],
  ])('lose only the damaged characters with %s, and the first such line is known', (_, parts, text, line) => {
    expect(read(...parts)).toEqual([text, line]);
  });

  it('are not damaged for holding a replacement character', () => {
    for (const bytes of ['a \ufffd', '\ufeffa \ufffd', utf16('\ufeffa \ufffd')])
      expect(read(bytes)).toEqual(['a \ufffd', undefined]);
  });

  it('are the same with stray zero bytes', () => {
    for (let at = 0; at < 20; at += 1) expect(read(TEXT.slice(0, at), '\0', TEXT.slice(at))).toEqual([TEXT, undefined]);
    expect(read('S1 votes\0\n'.repeat(99))).toEqual(['S1 votes\n'.repeat(99), undefined]);
  });

  it('may have blocks of zero bytes, also after a line that was cut off', () => {
    const zeros = '\0'.repeat(5001);
    const written = `${zeros}one\n${zeros}two is cu${zeros}three\n${zeros}`;
    expect(fileText(Buffer.from(written))).toEqual({ ok: true, value: 'one\ntwo is cu\nthree\n' });
  });

  it('may be none, or hold colours and a stray control character', () => {
    for (const value of ['', '\x1b[31ma\x1b[0m '.repeat(20), 'title "a\x01b"'])
      expect(fileText(Buffer.from(value))).toEqual({ ok: true, value });
  });

  it.each([
    ['gzip', gzipSync(TEXT)],
    ['Office', Buffer.from('PK\x03\x04word/')],
    ['RTF', Buffer.from('{\\rtf1\\ansi raft}')],
    ['UTF-32', Buffer.from([0xff, 0xfe, 0, 0, 97, 0, 0, 0])],
    ['full of zero bytes, as UTF-16 is: save it as UTF-8', utf16(TEXT)],
    ['full of zero bytes', utf16(TEXT).swap16()],
    ['full of zero bytes', utf16('raft')],
    ['not plain text in UTF-8', utf16('Выборы лидера начались')],
    ['binary', Uint8Array.from({ length: 999 }, (_, at) => at * 37)],
    ['binary', new Uint8Array(999)],
    ['tar', Buffer.from(`${'a.log'.padEnd(257, '\0')}${'ustar'.padEnd(255, '\0')}${TEXT}`)],
  ])('are refused by name where they are %s', (cause, bytes) => {
    expect(fileText(bytes)).toEqual({ ok: false, error: expect.stringContaining(cause) });
  });
});
