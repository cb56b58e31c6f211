/** How the page words a scenario's errors. */
import { expect, it } from 'vitest';
import { parseText } from '../../src/core/scenario/text/text.ts';
import { catalog } from '../../src/protocols/catalog.ts';
import { problemText } from '../../src/store/in-english.ts';

it.each([
  ['@3s partition S1,S2/S2,S3', 'line 2: "S2" is in two places'],
  ['@1s C9 write x', 'line 2: "C9" is no client of this run (C1)'],
  ['@5s..3s pause S1', 'line 2: until: must be after the beginning: 3 s is not after 5 s'],
])('names the line of %s, and no place in its JSON', (line, text) => {
  expect(parseText(`raft\n${line}`, catalog).error.map(problemText)).toEqual([text]);
});

it('names the place where there is no line', () => {
  expect(problemText({ path: 'faults[0].at', message: 'is missing' })).toBe('faults[0].at: is missing');
});
