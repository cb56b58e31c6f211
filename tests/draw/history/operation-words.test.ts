import { expect, it } from 'vitest';
import { truncateMiddle } from '../../../src/draw/history/operation-words.ts';

it.each([
  ['read 1', 5, 'rea…1'],
  ['write 42', 4, 'w…42'],
  ['x: read abcdefghijklmnopqrstuvwxyz', 20, 'x: read a…qrstuvwxyz'],
])('"%s" in %i letters keeps the end of its value', (words, length, short) => {
  expect(truncateMiddle(words, length)).toBe(short);
});
